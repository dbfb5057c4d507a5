import { untilStatusChanges } from '../../../lessons/questions/outcome.ts';
import type {
  Prediction,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../../lessons/questions/question.ts';
import { clusterStatusCaption } from '../../../lessons/questions/status-caption.ts';
import type { Verdict } from './verdict.ts';

/** What the reader sees. */
export interface GuideStep {
  readonly moment: QuestionMoment;
  /** Null if the question has no caption of its own for `moment`. */
  readonly caption: QuestionCaption | null;
  /** The index in `Question.steps` that the reader has reached. */
  readonly index: number;
  /** Set while the step offers the prediction's choices. */
  readonly prediction?: Prediction;
  readonly verdict?: Verdict | null;
  /** True while the run plays on from this step to the next. */
  readonly isHeld?: true;
  readonly outlines?: Prediction['outlines'];
}

const SKIP_AHEAD: QuestionAction = { label: 'Skip ahead' };

/** Returns the action behind a step's main button. Without a remedy, a guided reader waits for the cluster. */
export function actionOf(
  step: Omit<GuideStep, 'index'>,
  isGuided: boolean,
): QuestionAction | undefined {
  if (step.isHeld) return SKIP_AHEAD;
  const { moment } = step;
  const caption =
    step.caption ?? (moment.lostCommitCount === 0 ? clusterStatusCaption(moment) : null);
  return isGuided && caption?.isWaiting && !caption.action
    ? { label: 'Continue', until: untilStatusChanges(moment.view) }
    : caption?.action;
}
