/** Finds what holds up writes although the writer and a write quorum are up. */
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { isNodeReachable } from '../components/nodes.ts';
import { isCommitting } from './classify.ts';
import type { Condition, ConditionKind } from './condition.ts';
import { findSlowedGroup, reachableSegments } from './reachability.ts';
import { workloadClients } from './writer-conditions.ts';

/** Longer than a retransmission, a retried page read or a round of gossip normally takes. */
export const OVERDUE_US = 500_000;

export function* databaseConditions(view: ClusterView, writer: InstanceView): Generator<Condition> {
  const { id, undoOverflow, undoHeldBy, blockingLock } = writer;
  if (undoOverflow?.isAtLimit) yield { kind: 'undo-limit', writes: 'wait' };
  const replica = view.instances.find(
    (each) => undoHeldBy?.includes(each.id) && (!isNodeReachable(each) || each.simulated),
  );
  if (replica) yield { kind: 'undo-held', writes: 'wait', replica: replica.id };
  if (!blockingLock) return;
  const pooled = view.application?.connections.filter(({ instance }) => instance === id) ?? [];
  const blocksAll =
    blockingLock.waiters >= (workloadClients(view).length || pooled.length) &&
    !isCommitting(view, writer);
  yield { kind: 'row-lock', writes: blocksAll ? 'wait' : 'delayed', ...blockingLock };
}

export function* slowConditions(
  view: ClusterView,
  writer: InstanceView,
  slow: readonly string[],
): Generator<Condition> {
  const writes = 'delayed';
  if (view.groups.some(({ viaGossip }) => viaGossip)) yield { kind: 'via-gossip', writes };
  if (writer.slow) yield { kind: 'slow-writer', writes, writer: writer.id };
  const group = findSlowedGroup(view, slow);
  const nodes = (group?.writesOk ? reachableSegments(view, group, writer) : [])
    .map(({ host }) => host)
    .filter((host) => slow.includes(host));
  if (nodes.length > 0) yield { kind: 'slow-quorum', writes, nodes };
}

function findStall(view: ClusterView, writer: InstanceView): Condition<'stalled'> | null {
  const isOverdue = (sinceUs = view.timeUs): boolean => view.timeUs - sinceUs > OVERDUE_US;
  const hasStopped = isOverdue(writer.lastCommitUs ?? 0);
  if (hasStopped && isOverdue(writer.waitingCommits[0]?.sinceUs))
    return { kind: 'stalled', writes: 'wait', awaited: 'acks' };
  const stuck = writer.sessions.find(
    ({ state, sinceUs }) =>
      (state === 'stalled' || state === 'reading a page') && isOverdue(sinceUs),
  );
  if (!stuck) return null;
  const clients = workloadClients(view);
  const blocksAll =
    hasStopped &&
    clients.length > 0 &&
    clients.every(({ waitingSinceUs }) => waitingSinceUs !== null);
  const awaited = stuck.state === 'stalled' ? 'space' : 'page';
  return { kind: 'stalled', writes: blocksAll ? 'wait' : 'delayed', awaited };
}

const STALL_CAUSES: readonly ConditionKind[] = [
  'beyond-repair',
  'no-quorum',
  'stale-nodes',
  'message-loss',
];

/**
 * Accounts for requests that are overdue. It looks only at the waiting time, so it also catches a
 * cause that no condition checks for.
 */
export function withStall(
  conditions: readonly Condition[],
  view: ClusterView,
  writer: InstanceView,
): readonly Condition[] {
  const stall = conditions.every(({ writes }) => writes !== 'wait') && findStall(view, writer);
  if (!stall) return conditions;
  const causes = conditions.filter(({ kind }) => STALL_CAUSES.includes(kind));
  if (causes.length === 0) return [stall, ...conditions];
  return conditions.map((each) =>
    causes.includes(each) && stall.writes === 'wait' ? { ...each, writes: 'wait' } : each,
  );
}
