/** Whether a misconception is partly true or false. */
export type MisconceptionVerdict = 'true with a nuance' | 'corrected';

export const VERDICT_LABELS: Readonly<Record<MisconceptionVerdict, string>> = {
  'true with a nuance': 'Partly true',
  corrected: 'False',
};

type Digit = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;

/** The IDs of the 19 chapters: `s00` to `s19`, except `s15`, which is reserved for the puzzles. */
type ChapterId = Exclude<`s${0 | 1}${Digit}`, 's15'>;

/** A chapter ID and a step ID, such as `s02.durable`. */
export type QualifiedStepId = `${ChapterId}.${string}`;
