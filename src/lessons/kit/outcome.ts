import type { Act } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { millis } from '../../sim/engine/time.ts';
import { classifyWriter } from '../../status/cluster/classify.ts';
import { findFailoverTarget, isFailoverPending } from '../../status/cluster/failover-target.ts';
import {
  findRecoveringInstance,
  isNodeReachable,
  reachableWriter,
} from '../../status/components/nodes.ts';
import { UNTIL_NEW_WRITER, untilCommits, untilNote, untilNotes } from './pause-conditions.ts';
import type { PauseCondition } from './question.ts';

/**
 * Playback timing for a restart. A node boots in 50 ms, but it can take much longer to receive the
 * records that it missed.
 */
export const RESTART_TIMING = { timeoutUs: millis(500), rateUs: 100_000 } as const;

/**
 * Pauses playback after `count` components have recovered. A segment has recovered when it is
 * complete, and the writer when it has opened the volume. An AZ restart needs a `count` of 2, one
 * for each of the AZ's segments.
 */
function untilRestarted(count: number): PauseCondition {
  const isRecovered = (note: AuroraNote): boolean =>
    note.type === 'volume-opened' || (note.type === 'segment-state' && note.state === 'complete');
  return { ...untilNotes(count, isRecovered, RESTART_TIMING.timeoutUs), ...RESTART_TIMING };
}

/**
 * True if `act` kills the writer and a failover target can still reach at least four storage nodes.
 */
function triggersFailover(view: ClusterView, act: Act): boolean {
  const writer = reachableWriter(view);
  if (!writer) return false;
  const az = act.op === 'crash-zone' ? act.az : null;
  const killsWriter = az === writer.az || (act.op === 'crash' && act.target === writer.id);
  const failoverTarget = findFailoverTarget(view, az);
  if (!killsWriter || !failoverTarget) return false;
  const reachableHosts = view.hosts.filter(
    (host) => host.az !== az && isNodeReachable(host) && !host.cutFrom.includes(failoverTarget.id),
  );
  return reachableHosts.length > 3;
}

const UNTIL_FAILOVER_DONE: PauseCondition = {
  ...UNTIL_NEW_WRITER,
  next: { ...untilNote('volume-opened', millis(60)), rateUs: millis(1) },
};

/**
 * Returns a condition that pauses playback once the effect of applying `act` to `view` is visible.
 * `rateUs` is the question's playback rate.
 */
export function pauseConditionForAct(view: ClusterView, act: Act, rateUs: number): PauseCondition {
  if (act.op === 'restore-zone') return untilRestarted(2);
  if (act.op === 'restore') return untilRestarted(1);
  if (triggersFailover(view, act)) return UNTIL_FAILOVER_DONE;
  // Wait for the next commit, but for at most four seconds of real time.
  return untilCommits(1, Math.min(2_000, 4 * rateUs));
}

/** Returns a condition that plays through the failover or restart that the cluster is waiting for. */
export function untilStatusChanges(view: ClusterView): PauseCondition {
  const { state } = classifyWriter(view);
  if (isFailoverPending(view) && !findRecoveringInstance(view)) return UNTIL_FAILOVER_DONE;
  // While the writer starts, a segment that catches up changes nothing in the status.
  return state === 'restarting' || state === 'recovering'
    ? { ...untilNote('volume-opened', RESTART_TIMING.timeoutUs), ...RESTART_TIMING }
    : untilRestarted(1);
}
