import type { SixLogs } from '../../analysis/history/recovery-logs-types.ts';
import { hasLostWriter } from '../../analysis/history/write-lifecycle.ts';
import type { StepAction, Stepper } from '../../app/stepping/stepper.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import { readStepCaption } from '../../lessons/stepping/read-captions.ts';
import { steppedSixLogs } from '../../lessons/stepping/recovery-logs.ts';
import { type StepListItem, stepList } from '../../lessons/stepping/step-list.ts';
import {
  isReadMoment,
  type ReadMoment,
  type WriteMoment,
} from '../../lessons/stepping/step-moment.ts';
import { steppedLandingMoment } from '../../lessons/stepping/write-acks.ts';
import { writeStepCaption } from '../../lessons/stepping/write-captions.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { isDownOrDestroyed } from '../../status/components/nodes.ts';
import type { Caption } from './landing-caption.ts';

/** The state of the playback bar while the user steps. */
export interface StepControls {
  readonly items: readonly StepListItem[];
  readonly action: StepAction['kind'];
  /** The label of the main button. */
  readonly label: string;
  readonly canGoBack: boolean;
}

/** Everything that the landing page shows, as plain data. */
export interface LandingScreen {
  readonly moment: LandingMoment;
  /** If set, the picture shows these logs instead of the six nodes. */
  readonly logs: SixLogs | null;
  readonly caption: Caption;
  /** The link at the end of the caption. */
  readonly link: 'undo' | 'questions' | null;
  /** True if the caption also has a link that steps through a read. */
  readonly offersRead?: boolean;
  /** Null unless the user is stepping. */
  readonly steps: StepControls | null;
}

const ACTION_LABELS = {
  step: 'Next step',
  write: 'Next write',
  read: 'Read it back',
  resume: 'Resume',
} as const;

/** True if the picture shows a storage node or an instance that is out of service. */
export const hasFailure = ({ view, group }: Pick<LandingMoment, 'view' | 'group'>): boolean =>
  group.healthy < group.copies ||
  view.instances.some((each) => isDownOrDestroyed(each) || each.isolated);

const readLandingMoment = ({ view, group, request }: ReadMoment): LandingMoment => ({
  view,
  group,
  write: null,
  page: request.shown,
  needed: minQuorumSize(group.write),
  isStalled: false,
  selectedLsn: null,
});

function linkFor(
  stepper: Stepper,
  step: WriteMoment | ReadMoment,
  action: StepAction,
): LandingScreen['link'] {
  const isAffected =
    step.act !== null || hasFailure(step) || (!isReadMoment(step) && hasLostWriter(step.request));
  if (isAffected && stepper.undoableAct()) return 'undo';
  return action.kind === 'step' || step.isStuck ? null : 'questions';
}

export function steppingScreen(
  stepper: Stepper,
  step: WriteMoment | ReadMoment,
  isNarrow: boolean,
): LandingScreen {
  const action = stepper.nextAction();
  const steps = {
    items: stepList(step, isNarrow),
    action: action.kind,
    label: action.kind === 'remedy' ? action.label : ACTION_LABELS[action.kind],
    canGoBack: stepper.canGoBack(),
  };
  const link = linkFor(stepper, step, action);
  return isReadMoment(step)
    ? { moment: readLandingMoment(step), logs: null, caption: readStepCaption(step), link, steps }
    : {
        moment: steppedLandingMoment(step),
        logs: steppedSixLogs(step),
        caption: writeStepCaption(step),
        link,
        steps,
      };
}
