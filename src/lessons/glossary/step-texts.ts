import type { StoryStep } from '../steps/step.ts';
import { parseProse } from './prose.ts';

/** Returns the texts of a step in reading order, without its title. */
export const stepTexts = ({
  intro,
  outcome,
  hint,
  prediction,
  action,
}: StoryStep): readonly string[] => [
  intro,
  ...(prediction ? [prediction.question] : []),
  ...(prediction?.choices.flatMap(({ text, feedback }) => [text, feedback]) ?? []),
  action.label,
  hint,
  outcome,
];

/** Returns the glossary terms that the author marked explicitly in a text. */
export const markedTermsIn = (text: string): readonly string[] =>
  parseProse(text).flatMap((piece) => (piece.kind === 'term' ? [piece.term] : []));
