import { questionOfLesson } from '../../lessons/course/outline.ts';
import { lessonScreenOf } from '../../lessons/questions/names.ts';
import type { QuestionController } from '../questions/question-controller.ts';

/** Opens the question of a chapter or a puzzle, as the reader last left it. */
export const returnToQuestion = (
  questions: Pick<QuestionController, 'open'>,
  lessonId: string,
): Promise<void> => questions.open(lessonScreenOf(questionOfLesson(lessonId)));
