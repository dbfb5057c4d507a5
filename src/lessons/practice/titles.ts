import { type PracticeName, QUESTIONS, type QuestionName } from '../questions/table.ts';

export const PRACTICE_TITLES: Readonly<Record<PracticeName, string>> = {
  'practice-quorum': 'Can it write, read and recover?',
  'practice-vdl': 'Find the VDL',
  'practice-page': 'Reconstruct a page',
  'practice-recovery': 'Which transactions survive?',
};

/** Returns the questions that teach the rule behind a kind of problem. */
export const questionsOfPractice = (name: PracticeName): readonly QuestionName[] =>
  QUESTIONS.filter(({ practice }) => practice === name).map((row) => row.name);
