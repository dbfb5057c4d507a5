import { untilStatusChanges } from '../../../lessons/kit/outcome.ts';
import type {
  Prediction,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../../lessons/kit/question.ts';
import { clusterStatusCaption } from '../../../lessons/kit/status-caption.ts';
import { captionOfLine } from '../../../text/action-line.ts';
import type { ActionLine } from '../../../text/caption.ts';
import type { PastStep } from './guide-state.ts';
import type { Verdict } from './verdict.ts';

export interface GuideStep {
  readonly moment: QuestionMoment;
  /** Null if the question has no caption of its own for `moment`. */
  readonly caption: QuestionCaption | null;
  /** The index in `Question.steps` that the reader has reached. */
  readonly index: number;
  /** Set while the step offers the prediction's choices. */
  readonly prediction?: Prediction;
  readonly verdict?: Verdict | null;
  /** The reader's prediction, until the run has decided it. */
  readonly pendingChoice?: string | undefined;
  /** True if the reader's acts can be undone, should they leave the question without a next step. */
  readonly canReturn?: boolean;
  /** True if waiting has led back to this step several times. */
  readonly isStuck?: boolean;
  /** True while the run plays on from this step to the next. */
  readonly isHeld?: true;
  /** True if the text of `caption` is the line of the action that plays. */
  readonly isLine?: boolean | undefined;
}

/** Replaces a held step's text and verdict. Its controls stay. */
export const withLine = (held: GuideStep, line: ActionLine): GuideStep => ({
  ...held,
  caption: { ...held.caption, ...captionOfLine(line, held.caption?.subject) },
  verdict: null,
  isLine: true,
});

export const UNDO_OWN_ACTS: QuestionAction = { label: 'Undo and continue' };

const SKIP_AHEAD: QuestionAction = { label: 'Skip ahead' };

const captionOrStatus = ({
  caption,
  moment,
}: Pick<GuideStep, 'caption' | 'moment'>): QuestionCaption | null =>
  caption ?? clusterStatusCaption(moment);

/** Returns the action behind a step's main button. Without a remedy, a guided reader waits for the cluster. */
export function actionOf(
  step: Omit<GuideStep, 'index'>,
  isGuided: boolean,
): QuestionAction | undefined {
  if (step.isHeld) return SKIP_AHEAD;
  const { moment } = step;
  const caption = captionOrStatus(step);
  const wayBack = step.canReturn && !caption?.isAnswered ? UNDO_OWN_ACTS : undefined;
  if (isGuided && step.isStuck && wayBack) return wayBack;
  if (!isGuided || caption?.action) return caption?.action;
  if (caption?.isWaiting) return { label: 'Continue', until: untilStatusChanges(moment.view) };
  return wayBack;
}

/** How the reader leaves a step. */
export type StepExit = Pick<PastStep, 'leftRun' | 'hasStrayed' | 'waitedAt'>;

type Shown = Pick<GuideStep, 'caption' | 'moment'>;

/** After this many waits that change nothing, the main button offers the way back. */
const MAX_FUTILE_WAITS = 3;

export function exitBy(action: QuestionAction | undefined, step: Shown): StepExit {
  if (action?.opensRun) return { leftRun: step.moment.run };
  const waitedAt = !action?.acts?.length && captionOrStatus(step)?.headline;
  return waitedAt ? { waitedAt } : {};
}

export const isStuckAt = (trail: readonly PastStep[], step: Shown): boolean =>
  trail.length >= MAX_FUTILE_WAITS &&
  trail
    .slice(-MAX_FUTILE_WAITS)
    .every(({ waitedAt }) => waitedAt && waitedAt === captionOrStatus(step)?.headline);

/** Returns the trail up to the step at which the reader first strayed, if that was in the open run. */
export function trailToFirstStray(trail: readonly PastStep[]): readonly PastStep[] | null {
  const index = trail.findIndex(({ hasStrayed }) => hasStrayed);
  const isInThisRun = index >= 0 && !trail.slice(index).some(({ leftRun }) => leftRun);
  return isInThisRun ? trail.slice(0, index + 1) : null;
}
