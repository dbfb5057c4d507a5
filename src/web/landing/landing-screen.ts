import type { ClusterModel } from '../../analysis/cluster-model/model.ts';
import type {
  ClusterOptions,
  ClusterSource,
  Opened,
} from '../../analysis/cluster-model/options.ts';
import { PAGE_READ_STAGES } from '../../analysis/history/page-read-lifecycle.ts';
import { hasLostWriter } from '../../analysis/history/write-lifecycle.ts';
import type { StepAction, Stepper } from '../../app/stepping/stepper.ts';
import { readStepCaption } from '../../lessons/stepping/read-captions.ts';
import { type StepListItem, stepList } from '../../lessons/stepping/step-list.ts';
import {
  hostOf,
  isReadMoment,
  type ReadMoment,
  type WriteMoment,
} from '../../lessons/stepping/step-moment.ts';
import { writeStepCaption } from '../../lessons/stepping/write-captions.ts';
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
  readonly moment: ClusterSource;
  readonly model: ClusterModel;
  readonly caption: Caption;
  /** The link at the end of the caption. */
  readonly link: 'undo' | 'questions' | null;
  /** Null unless the user is stepping. */
  readonly steps: StepControls | null;
}

/** A screen before its picture is derived. */
export interface ScreenContent extends Omit<LandingScreen, 'model'> {
  readonly options: ClusterOptions;
}

const ACTION_LABELS = {
  step: 'Next step',
  write: 'Next write',
  read: 'Read it back',
  resume: 'Resume',
} as const;

/** True if the picture shows a storage node or an instance that is out of service. */
export const hasFailure = ({ view, group }: Pick<ClusterSource, 'view' | 'group'>): boolean =>
  group.healthy < group.copies ||
  view.instances.some((each) => isDownOrDestroyed(each) || each.isolated);

/** Returns the storage node that is reconstructing the page, or has just done so. */
function reconstructingNode({ group, request: { shown } }: ReadMoment): Opened | null {
  const stage = PAGE_READ_STAGES[shown.stages.length - 1];
  if (stage !== 'base' && stage !== 'built') return null;
  return { id: hostOf(group, shown.segment), page: shown.page };
}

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
  inspect: ClusterSource['inspect'],
  isNarrow: boolean,
): ScreenContent {
  const action = stepper.nextAction();
  const steps = {
    items: stepList(step, isNarrow),
    action: action.kind,
    label: action.kind === 'remedy' ? action.label : ACTION_LABELS[action.kind],
    canGoBack: stepper.canGoBack(),
  };
  const link = linkFor(stepper, step, action);
  const { view, group, eventsNewestFirst } = step;
  const source = { view, group, write: null, page: null, eventsNewestFirst, inspect };
  return isReadMoment(step)
    ? {
        moment: { ...source, page: step.request.shown },
        options: { follows: 'read', show: ['axis'], opened: reconstructingNode(step) },
        caption: readStepCaption(step),
        link,
        steps,
      }
    : {
        moment: { ...source, write: step.request },
        // The captions introduce the SCL with the first ack.
        options: {
          follows: 'write',
          show: step.request.stages.length > 2 ? ['axis', 'scls'] : ['axis'],
        },
        caption: writeStepCaption(step),
        link,
        steps,
      };
}
