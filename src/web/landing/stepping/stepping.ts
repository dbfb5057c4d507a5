/**
 * Stepping lets the user follow one write on the landing page stage by stage, from query to commit,
 * and then read the changed page back on a replica. This module is loaded on demand, to keep it out
 * of the initial bundle.
 *
 * `step-controller.ts` moves the player between stages, `step-captions.ts` explains each stage, and
 * `origins.ts` shows where a clicked redo record came from. `createStepper` combines them for the
 * landing page.
 */

// Stepping through a read sends a query to the replica, whose rules are loaded lazily.
import '../../../scenario/acts/load-rules.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { drawPage } from '../../../graphics/scene/landing/page.ts';
import type { LandingState } from '../landing-state.ts';
import { describeRecordOrigin, recordOriginTargets } from './origins.ts';
import { stepCaption } from './step-captions.ts';
import { isWriteStuck, StepController } from './step-controller.ts';

/** The state that the playback bar shows while the user steps. */
export interface StepProgress {
  /**
   * The labels of all stages of the write or read. The first `reachedCount` of them have been
   * reached.
   */
  readonly labels: readonly string[];
  readonly reachedCount: number;
  /** The label of the step button. */
  readonly nextLabel: string;
  readonly status: 'ready' | 'stuck' | 'done';
}

const PAGE_READ_STEP_LABELS = ['Request', 'Old version', 'Redo applied', 'Page returned'];

function stepStatus(state: LandingState): StepProgress['status'] {
  if (!state.moment.page && isWriteStuck(state.quorumStatus, state.view)) return 'stuck';
  return stepCaption(state)?.isLast ? 'done' : 'ready';
}

/**
 * Creates the landing page's stepper. `onModeChange` is called when the user starts or stops
 * stepping, or moves between the write and the read.
 */
export function createStepper(
  player: RunPlayer,
  tracker: LifecycleTracker,
  onModeChange: () => void,
) {
  const controller = new StepController(player, tracker, onModeChange);
  return {
    controller,
    describeRecordOrigin,
    recordOriginTargets,
    drawPage,
    stepCaption,
    forward(state: LandingState): void {
      if (stepStatus(state) === 'stuck') controller.pauseOnStuckWrite();
      else controller.forward(state.quorumStatus.isWriteStalled);
    },
    stepProgress(state: LandingState, narrow: boolean): StepProgress {
      const { page, write } = state.moment;
      const { writeQuorum, copies } = state.quorumStatus;
      const quorum = narrow ? 'Quorum' : `Quorum (${writeQuorum} of ${copies})`;
      return {
        labels: page
          ? PAGE_READ_STEP_LABELS
          : ['Query', 'Redo sent', 'Persisted', quorum, 'Commit'],
        reachedCount: (page ?? write)?.stages.length ?? 0,
        nextLabel: controller.nextLabel,
        status: stepStatus(state),
      };
    },
  };
}

export type Stepper = ReturnType<typeof createStepper>;
