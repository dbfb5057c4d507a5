import { lessonScreenOf, type QuestionName } from '../../lessons/questions/names.ts';
import { UNGUIDED_STATE } from '../questions/guide/guide-state.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import type { AppStore } from '../store/app-store.ts';

/** Opens the question that teaches a problem's rule, at its worked example if it has one. */
export async function openRule(
  { questions, store }: { readonly questions: QuestionController; readonly store: AppStore },
  name: QuestionName,
): Promise<void> {
  const screen = lessonScreenOf(name);
  const question = await store.getState().load(questions.load(screen));
  if (question === undefined) return;
  if (!question?.workedExample) return questions.start(screen, question, false);
  // Both moves happen at once, so that they make one entry in the browser's history.
  const started = questions.start(screen, question, true);
  questions.guide.restore(UNGUIDED_STATE);
  await Promise.all([started, questions.guide.next(question.workedExample)]);
}
