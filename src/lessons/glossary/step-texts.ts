import type { StoryStep } from '../steps/step.ts';
import { prosePieces } from './prose.ts';

/** The texts of a step in reading order, without its title. */
export const textsOf = ({ intro, out, hint, predict, action }: StoryStep): readonly string[] => [
  intro,
  ...(predict ? [predict.question] : []),
  ...(predict?.choices.flatMap(({ text, feedback }) => [text, feedback]) ?? []),
  action.label,
  hint,
  out,
];

/** The glossary terms that a text marks explicitly. */
export const termsIn = (text: string): readonly string[] =>
  prosePieces(text).flatMap((piece) => (piece.kind === 'term' ? [piece.term] : []));
