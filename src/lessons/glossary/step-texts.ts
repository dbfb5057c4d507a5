import type { ChapterStep, StepText } from '../chapters/model/step.ts';
import { parseProse } from './prose.ts';

export const paragraphsOf = ({ headline, detail, more }: StepText): readonly string[] =>
  [headline, detail, more ?? ''].filter(Boolean);

/** Returns the texts of a step in reading order, without its title. */
export const stepTexts = ({
  intro,
  midpoint,
  outcome,
  prediction,
  action,
}: ChapterStep): readonly string[] => [
  ...paragraphsOf(intro),
  ...(prediction ? [prediction.question] : []),
  ...(prediction?.choices.flatMap(({ text, feedback }) => [text, feedback]) ?? []),
  action.label,
  ...(midpoint ? [...paragraphsOf(midpoint.text), midpoint.label] : []),
  ...paragraphsOf(outcome),
];

export const markedTermsIn = (text: string): readonly string[] =>
  parseProse(text).flatMap((piece) => (piece.kind === 'term' ? [piece.term] : []));
