import { Term } from '../../../kit/term.tsx';
import type { InspectorFact } from './fact.ts';

/** A fact's label, which opens its glossary entry if it has one. */
export const FactLabel = ({ label, term }: InspectorFact) =>
  term ? <Term name={term}>{label}</Term> : label;
