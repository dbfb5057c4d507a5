import type { QuestionController } from '../../../app/questions/question-controller.ts';
import { untilStatusChanges } from '../../../lessons/questions/outcome.ts';
import type { QuestionAction } from '../../../lessons/questions/question.ts';
import { fallbackCaption } from '../fallback-caption.ts';

const SKIP_AHEAD: QuestionAction = { label: 'Skip ahead' };

/** Returns the text and controls of the step that the reader is on. */
export function shownStep({ guide }: QuestionController) {
  const { moment, prediction, verdict, isHeld, isOutdated, ...step } = guide.step();
  const caption = step.caption ?? fallbackCaption(moment);
  const until = guide.isGuiding() && caption.isWaiting && untilStatusChanges(moment.view);
  const action = isHeld ? SKIP_AHEAD : until ? { label: 'Continue', until } : caption.action;
  return { ...caption, action, choices: prediction?.choices, verdict, isHeld, isOutdated };
}
