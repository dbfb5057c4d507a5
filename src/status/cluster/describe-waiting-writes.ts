/**
 * Describes writes that wait although the writer and a write quorum are up. The sandbox and
 * `describeClusterStatus` share these words, so this file is part of the initial bundle.
 */

import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Claim } from '../../text/caption.ts';
import { capitalize, formatCount } from '../../text/format.ts';
import { currentWriter } from '../components/nodes.ts';
import { isCommitting } from './classify.ts';
import type { ClusterStatus } from './status-types.ts';

/** Longer than a retransmission, a retried page read or a round of gossip normally takes. */
const OVERDUE_US = 500_000;

const status = (
  id: string,
  claim: Claim,
  headline: string,
  detail: string,
  blocksWrites = true,
): ClusterStatus => ({
  id,
  headline,
  detail,
  claim,
  blocksWrites,
  action: null,
  isWaiting: false,
});

const workloadClients = ({ clients }: ClusterView) =>
  clients.filter(({ kind }) => kind === 'application');

function describeLock(view: ClusterView, writer: InstanceView): ClusterStatus | null {
  const { id, blockingLock } = writer;
  if (!blockingLock) return null;
  const { table, key, holder, waiters } = blockingLock;
  const pooled = view.application?.connections.filter(({ instance }) => instance === id) ?? [];
  const blocksAll =
    waiters >= (workloadClients(view).length || pooled.length) && !isCommitting(view, writer);
  const subject = blocksAll ? 'The workload is' : formatCount(waiters, 'write is', 'writes are');
  return status(
    'status.row-lock',
    { writer: id },
    `${subject} blocked by a row lock.`,
    `SQL session ${holder} has locked row ${key} of ${table}. Run COMMIT or ROLLBACK there.`,
    blocksAll,
  );
}

function describeGossip({ groups }: ClusterView): ClusterStatus | null {
  if (!groups.some(({ viaGossip }) => viaGossip)) return null;
  const detail = 'The writer’s messages reach too few nodes. The rest get each record from a peer.';
  return status(
    'status.via-gossip',
    { hasWriter: true },
    'Writes are slow: the write quorum depends on gossip.',
    detail,
    false,
  );
}

/**
 * Describes writes that have waited for too long. It looks only at the waiting time, so it also
 * catches causes that no other status checks for.
 */
function describeOverdue(view: ClusterView, writer: InstanceView): ClusterStatus | null {
  const isOverdue = (sinceUs = view.timeUs): boolean => view.timeUs - sinceUs > OVERDUE_US;
  const hasStopped = isOverdue(writer.lastCommitUs ?? 0);
  if (hasStopped && isOverdue(writer.waitingCommits[0]?.sinceUs))
    return status(
      'status.stalled',
      { isStalled: true },
      'Writes are stalled.',
      'The oldest commit is still waiting for a write quorum.',
    );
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
  const cause = stuck.state === 'stalled' ? stuck.detail : `no node has returned ${stuck.detail}`;
  const detail = writer.stalled ?? `${capitalize(cause)}.`;
  return status(
    blocksAll ? 'status.stalled' : 'status.statement-stalled',
    blocksAll ? { isStalled: true } : { writer: writer.id },
    blocksAll ? 'Writes are stalled.' : 'A statement is stalled.',
    detail,
    blocksAll,
  );
}

export function describeWaitingWrites(view: ClusterView): ClusterStatus | null {
  const writer = currentWriter(view);
  if (!writer) return null;
  const lock = describeLock(view, writer);
  return lock?.blocksWrites
    ? lock
    : (describeOverdue(view, writer) ?? lock ?? describeGossip(view));
}
