import type { PracticeName, QuestionName } from '../questions/names.ts';

export const PRACTICE_TITLES: Readonly<Record<PracticeName, string>> = {
  'practice-quorum': 'Can it write, read and recover?',
  'practice-vdl': 'Find the VDL',
  'practice-page': 'Reconstruct a page',
  'practice-recovery': 'Which transactions survive?',
};

/** The questions that teach the rule behind each kind of problem. */
export const PRACTICE_QUESTIONS: Readonly<
  Record<PracticeName, readonly [QuestionName, ...QuestionName[]]>
> = {
  'practice-quorum': ['copies', 'zone'],
  'practice-vdl': ['write'],
  'practice-page': ['page'],
  'practice-recovery': ['writer'],
};
