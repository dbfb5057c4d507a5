import { loadQuestion } from '../../../lessons/course/load.ts';
import type { Question } from '../../../lessons/kit/question.ts';
import type { LessonName } from '../../../lessons/names.ts';
import type { Run } from '../../../scenario/run.ts';
import type { QuestionServices } from '../runner/question-deps.ts';

const QUESTION_LOAD_ERROR = 'This lesson could not be loaded. Check your connection and try again.';

/** Fetches the code of a question and of its screen. It changes nothing on screen. */
export async function loadWithScreen(
  { loadScreen }: QuestionServices,
  name: LessonName,
  linkedRun?: Run,
): Promise<Question | null> {
  const screen = loadScreen?.(name, name === 'drill' && linkedRun !== undefined);
  const [question] = await Promise.all([loadQuestion(name, linkedRun), screen]);
  return question;
}

/** On failure, shows an error toast and returns undefined. */
export async function reportFailure<T>(
  { store }: QuestionServices,
  loading: Promise<T>,
): Promise<T | undefined> {
  try {
    return await loading;
  } catch {
    store.getState().toast(QUESTION_LOAD_ERROR, { tone: 'problem' });
    return undefined;
  }
}
