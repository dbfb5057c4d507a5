/** The twelve questions in their order, by their names in the address. */
const QUESTION_NAMES = [
  ...(['copies', 'write', 'page', 'reader', 'writer', 'zone'] as const),
  ...(['repair', 'growth', 'row', 'mysql', 'odds', 'three'] as const),
] as const;

export type QuestionName = (typeof QUESTION_NAMES)[number];

/** What stands where a question stands: after the last come all answers on one card, and a cluster to try things on. */
export type QuestionScreenName = QuestionName | 'answers' | 'own';

/** In the order in which they follow each other. */
const SCREEN_ORDER: readonly QuestionScreenName[] = [...QUESTION_NAMES, 'answers', 'own'];

/** The number of a question, from 1; null for what is none. */
export function questionNumber(name: QuestionScreenName): number | null {
  const number = SCREEN_ORDER.indexOf(name) + 1;
  return number > QUESTION_NAMES.length ? null : number;
}

/** The stop with this name, or the question with this number. */
export const parseQuestionScreenName = (text: unknown): QuestionScreenName | null =>
  SCREEN_ORDER.find((name) => name === text || `${questionNumber(name) ?? ''}` === text) ?? null;

/** The one that follows, or comes before; null at the ends. */
export const adjacentQuestionScreen = (
  name: QuestionScreenName,
  direction: 1 | -1,
): QuestionScreenName | null => SCREEN_ORDER[SCREEN_ORDER.indexOf(name) + direction] ?? null;
