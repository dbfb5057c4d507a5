import { actionOf } from '../../../app/questions/guide/guide-step.ts';
import type { QuestionController } from '../../../app/questions/question-controller.ts';
import { fallbackCaption } from '../fallback-caption.ts';

/** Returns the text and controls of the step that the reader is on. */
export function shownStep({ guide }: QuestionController) {
  const step = guide.step();
  const { moment, prediction, verdict, pendingChoice, isHeld, isLine } = step;
  const caption = step.caption ?? fallbackCaption(moment);
  const action = actionOf(step, guide.isGuiding());
  const options = isHeld ? undefined : step.caption?.options;
  const choices = prediction?.choices;
  return { ...caption, action, options, choices, verdict, pendingChoice, isHeld, isLine };
}
