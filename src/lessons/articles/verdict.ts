/** How wrong a common misconception is. */
export type MisconceptionVerdict = 'true with a nuance' | 'corrected';

export const VERDICT_LABELS: Readonly<Record<MisconceptionVerdict, string>> = {
  'true with a nuance': 'Partly true',
  corrected: 'False',
};

type Digit = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;

/** A chapter of the story by its id: nineteen, as s15 of s00 to s19 is the puzzles'. */
type ChapterId = Exclude<`s${0 | 1}${Digit}`, 's15'>;

/** A step by its name: `s02.durable`. */
export type QualifiedStepId = `${ChapterId}.${string}`;
