/** The twelve questions in their order, by their names in the address. */
const QUESTION_NAMES = [
  ...(['copies', 'write', 'page', 'reader', 'writer', 'zone'] as const),
  ...(['repair', 'growth', 'row', 'mysql', 'odds', 'three'] as const),
] as const;

export type QuestionName = (typeof QUESTION_NAMES)[number];

/** What stands where a question stands: after the last come all answers on one card, and a cluster to try things on. */
export type StopName = QuestionName | 'answers' | 'own';

/** In the order in which they follow each other. */
const STOPS: readonly StopName[] = [...QUESTION_NAMES, 'answers', 'own'];

/** The number of a question, from 1; null for what is none. */
export function numberOf(name: StopName): number | null {
  const number = STOPS.indexOf(name) + 1;
  return number > QUESTION_NAMES.length ? null : number;
}

/** The stop with this name, or the question with this number. */
export const stopNamed = (text: unknown): StopName | null =>
  STOPS.find((name) => name === text || `${numberOf(name) ?? ''}` === text) ?? null;

/** The one that follows, or comes before; null at the ends. */
export const stopBeside = (name: StopName, by: 1 | -1): StopName | null =>
  STOPS[STOPS.indexOf(name) + by] ?? null;
