import type { InspectorFact } from './fact.ts';
import { FactDefinitionList } from './fact-list.tsx';
import styles from './key-figures.module.css';

/** Shows a few key facts in large type. */
export const KeyFigures = ({ facts }: { readonly facts: readonly InspectorFact[] }) => (
  <FactDefinitionList facts={facts} className={styles['figures']} />
);
