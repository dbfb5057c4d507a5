/**
 * The faults that make recovery's rules visible. The last write reaches only some segments, and two of
 * those then fail. If it reached four, the fourth highest SCL among the replies would drop a durable
 * write. If it reached only those two, recovery annuls it.
 */
import { deepEqual } from '../../../base/json-values.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { dropNextMessageTo } from '../../fault-acts.ts';
import type { QuestionMoment } from '../../kit/question.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];

/** Gossip would fill the gaps in the logs long before the failover starts. */
const blockGossip = (on: boolean): Act => ({ op: 'partition', from: NODES, to: NODES, on });

export const SETUP_ACTS: readonly Act[] = [blockGossip(true), ...dropNextMessageTo('B2', 'C2')];

export const isGossipBlocked = ({ interventions }: Run): boolean =>
  deepEqual(interventions.findLast(({ act }) => act.op === 'partition')?.act, blockGossip(true));

export const unblockGossip = (run: Run): readonly Act[] =>
  isGossipBlocked(run) ? [blockGossip(false)] : [];

/** Returns the two or four nodes with the whole log, or none if the run has taken another course. */
export function nodesWithLastWrite(
  { run, view, group }: QuestionMoment,
  lastLsn: Lsn | null,
): readonly string[] {
  const complete = group.segments.filter(({ scl }) => scl === lastLsn);
  const dropCount = run.interventions.filter(({ act }) => act.op === 'drop-next').length;
  const isOnCourse =
    isGossipBlocked(run) &&
    [2, 4].includes(complete.length) &&
    complete.length + dropCount === group.segments.length &&
    view.hosts.every(isNodeReachable);
  return isOnCourse ? complete.map(({ host }) => host) : [];
}
