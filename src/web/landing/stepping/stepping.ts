/** Everything that only stepping through a write needs. Loaded on demand, to keep it out of the first script. */

import type { LifecycleTracker } from '../../../app/reading/tales.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { drawPage } from '../../../graphics/scene/landing/page.ts';
import type { Read } from '../read-moment.ts';
import { describeRecordOrigin, origins } from './origins.ts';
import { stepCaption } from './step-captions.ts';
import { isStuck, Walk } from './walk.ts';

/** What the playback bar shows while the user steps. */
export interface StepState {
  /** All steps of the write or read, and how many of them have been reached. */
  readonly names: readonly string[];
  readonly reached: number;
  /** The label of the step button. */
  readonly next: string;
  readonly status: 'ready' | 'stuck' | 'done';
}

const PAGE_STEPS = ['Request', 'Old version', 'Redo applied', 'Page returned'];

function statusOf(read: Read): StepState['status'] {
  if (!read.moment.page && isStuck(read.quorumStatus, read.view)) return 'stuck';
  return stepCaption(read)?.isLast ? 'done' : 'ready';
}

/** `modeChanged` is called when the user starts or stops stepping, or moves between the write and the read. */
export function createStepping(
  player: RunPlayer,
  reader: LifecycleTracker,
  modeChanged: () => void,
) {
  const walk = new Walk(player, reader, modeChanged);
  return {
    walk,
    describeRecordOrigin,
    origins,
    drawPage,
    stepCaption,
    forward(read: Read): void {
      if (statusOf(read) === 'stuck') walk.inspect();
      else walk.forward(read.quorumStatus.isWriteStalled);
    },
    stepState(read: Read, narrow: boolean): StepState {
      const { page, write } = read.moment;
      const { writeQuorum, copies } = read.quorumStatus;
      const quorum = narrow ? 'Quorum' : `Quorum (${writeQuorum} of ${copies})`;
      return {
        names: page ? PAGE_STEPS : ['Query', 'Redo sent', 'Persisted', quorum, 'Commit'],
        reached: (page ?? write)?.stages.length ?? 0,
        next: walk.next,
        status: statusOf(read),
      };
    },
  };
}

export type Stepping = ReturnType<typeof createStepping>;
