/**
 * The faults that make recovery's rule visible. The last write reaches only four segments, and two
 * of those then fail, so the fourth highest SCL among the replies would drop a durable write.
 */
import { deepEqual } from '../../../scenario/json-values.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];

/** Gossip would level the logs long before the failover starts. */
const blockGossip = (on: boolean): Act => ({ op: 'partition', from: NODES, to: NODES, on });

export const SETUP_ACTS: readonly Act[] = [
  blockGossip(true),
  { op: 'drop-next', target: 'B2' },
  { op: 'drop-next', target: 'C2' },
];

export const isGossipBlocked = ({ interventions }: Run): boolean =>
  deepEqual(interventions.findLast(({ act }) => act.op === 'partition')?.act, blockGossip(true));

export const unblockGossip = (run: Run): readonly Act[] =>
  isGossipBlocked(run) ? [blockGossip(false)] : [];

/** Returns two of the four nodes with the whole log, or none if the run has taken another course. */
export function nodesToSilence(
  { run, view, group }: QuestionMoment,
  lastLsn: Lsn | null,
): readonly string[] {
  const complete = group.segments.filter(({ scl }) => scl === lastLsn);
  const isOnCourse =
    isGossipBlocked(run) && complete.length === 4 && view.hosts.every(isNodeReachable);
  return isOnCourse ? complete.slice(0, 2).map(({ host }) => host) : [];
}
