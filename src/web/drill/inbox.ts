import type { QuestionController } from '../../app/questions/question-controller.ts';

/** A file or pasted text that may hold the AWS CLI's output. */
export type DrillInput = File | string;

/** The inputs that were dropped or pasted on another screen. The drill page takes them when it opens. */
export const inbox: DrillInput[] = [];

/** Opens the drill's import form with inputs. The Back button returns to the current screen. */
export function sendToDrill(
  questions: QuestionController,
  inputs: readonly DrillInput[],
): Promise<void> {
  inbox.push(...inputs);
  return questions.open('drill', true);
}
