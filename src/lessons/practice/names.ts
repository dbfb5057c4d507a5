/** The kinds of practice problem as they appear in URLs, in display order. */
export const PRACTICE_NAMES = [
  'practice-quorum',
  'practice-vdl',
  'practice-page',
  'practice-recovery',
] as const;

export type PracticeName = (typeof PRACTICE_NAMES)[number];

export const isPracticeName = (name: unknown): name is PracticeName =>
  PRACTICE_NAMES.some((each) => each === name);
