/**
 * A tour is a title and a list of links with captions. `tour-link.ts` packs one into a single link,
 * and `../files/tour-file.ts` reads and writes it as JSON. docs/teaching.md describes both.
 */

export interface TourMoment {
  /** A URL fragment of this app, including the "#". */
  readonly link: string;
  /** The author's words, which are always plain text. */
  readonly caption: string;
}

export interface Tour {
  readonly title: string;
  readonly moments: readonly TourMoment[];
}

export const MAX_MOMENTS = 50;
export const MAX_CAPTION_CHARACTERS = 500;
const MAX_TITLE_CHARACTERS = 200;

/** Counts code points, so that an emoji is one character. */
export const countCharacters = (text: string): number => [...text].length;

function lengthProblem(subject: string, text: string, limit: number): string | undefined {
  const count = countCharacters(text);
  return count > limit ? `${subject} has ${count} characters (the limit is ${limit}).` : undefined;
}

/** Describes the first limit that the tour exceeds. */
export function findLimitProblem({ title, moments }: Tour): string | undefined {
  if (moments.length === 0) return 'This tour has no moments.';
  if (moments.length > MAX_MOMENTS)
    return `This tour has ${moments.length} moments (the limit is ${MAX_MOMENTS}).`;
  return [
    lengthProblem('The tour’s title', title, MAX_TITLE_CHARACTERS),
    ...moments.map(({ caption }, i) =>
      lengthProblem(`The caption of moment ${i + 1}`, caption, MAX_CAPTION_CHARACTERS),
    ),
  ].find(Boolean);
}
