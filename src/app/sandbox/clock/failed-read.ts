import { seconds } from '../../../sim/engine/time.ts';
import { blocksWrites } from '../../../status/cluster/condition.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import type { PacedPhase } from '../../run/run-player.ts';
import type { SandboxState } from '../sandbox-state.ts';

/**
 * Goes on to the read by which the driver notices a killed replica. At the usual speed, the user
 * would wait half a minute for that failure and its retry.
 */
export function failedReadPhase({ view, diagnosis, aftermath }: SandboxState): PacedPhase | null {
  if (aftermath?.act.op !== 'crash' || aftermath.hasLaterRequest) return null;
  const { target } = aftermath.act;
  const replica = findInstanceView(view, target);
  if (target === aftermath.writer || !replica?.readShare) return null;
  if (blocksWrites(diagnosis) || diagnosis.workloadReaders.length === 0) return null;
  return {
    key: `${target} unnoticed`,
    seconds: 2,
    // One of 15 replicas waits three seconds for a read, on average.
    timeoutUs: seconds(20),
    needsRequest: false,
    watchForEnd:
      () =>
      ({ notes }) =>
        notes.some((note) => note.type === 'read-failed' && note.instance === target),
  };
}
