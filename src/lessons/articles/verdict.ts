export type MisconceptionVerdict = 'true with a nuance' | 'corrected';

export const VERDICT_LABELS: Readonly<Record<MisconceptionVerdict, string>> = {
  'true with a nuance': 'Partly true',
  corrected: 'False',
};

type Digit = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;

/** A chapter's ID. `s15` is reserved for the puzzles. */
type ChapterId = Exclude<`s${0 | 1}${Digit}`, 's15'>;

/** A chapter ID and a step ID, such as `s02.durable`. */
export type QualifiedStepId = `${ChapterId}.${string}`;
