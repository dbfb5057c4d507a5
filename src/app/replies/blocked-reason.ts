import type { ClientView, ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { clientOfSession, sessionOfClient } from '../../sim/database/statements/connections.ts';
import { classifyWriter, needsManualRecovery } from '../../status/cluster/classify.ts';
import { findLeastHealthyGroup } from '../../status/components/groups.ts';
import { currentWriter, findInstanceView, isNodeReachable } from '../../status/components/nodes.ts';
import { canGroupServeReads } from '../../status/components/segment-lag.ts';
import { segmentAvailabilityText } from '../selectors/cluster-text.ts';
import { type SqlSession, sessionNumber } from '../store/sql-sessions.ts';

/** True if the client has a statement in progress or queued. */
export const isAwaitingReply = ({ waitingSinceUs, queued }: ClientView): boolean =>
  waitingSinceUs !== null || queued > 0;

/** True if the session uses the cluster endpoint and is not connected to an active writer. */
export function isLookingForWriter(session: SqlSession, view: ClusterView): boolean {
  const client = view.clients.find(({ id }) => id === clientOfSession(session.id));
  const { state, instance: writer } = classifyWriter(view);
  // A session has no client until its first statement, which goes straight to the current writer.
  const isEndpointCurrent = client === undefined || client.endpoint === writer?.id;
  return session.endpoint === CLUSTER_ENDPOINT && !(state === 'writing' && isEndpointCurrent);
}

/**
 * Returns a message that explains why the client's statement is blocked and what the user can do
 * about it. Returns null if the statement will complete on its own.
 */
export function clientBlockedReason(client: ClientView, view: ClusterView): string | null {
  const instance = findServingInstance(client, view);
  const session = findClientSession(instance, client);
  const heldBy = session?.heldBy ?? null;
  if (heldBy !== null) {
    const holder = view.clients.find(({ id }) => id === clientOfSession(heldBy));
    if (!holder) return null;
    // If the lock holder is itself waiting, report what blocks the holder. Otherwise, the user
    // needs to act only if the holder is a console session, because an application client always
    // ends its transaction.
    if (isAwaitingReply(holder)) return clientBlockedReason(holder, view);
    return holder.kind === 'console'
      ? `Session ${sessionNumber(heldBy)} holds a row lock that this statement needs. Run COMMIT or ROLLBACK in that session.`
      : null;
  }
  // A page read needs only one up-to-date segment, not a write quorum.
  if (instance && session?.state === 'reading a page') return readBlockedReason(instance, view);
  return session?.state === 'running' ? null : writeBlockedReason(instance, view);
}

const findClientSession = (instance: InstanceView | undefined, { id }: ClientView) =>
  instance?.sessions.find((each) => each.session === sessionOfClient(id));

/**
 * Returns the instance that the client is connected to, or the writer if that instance has
 * forwarded the statement.
 */
function findServingInstance(client: ClientView, view: ClusterView): InstanceView | undefined {
  const instance = findInstanceView(view, client.endpoint);
  return findClientSession(instance, client)?.state === 'waiting for the writer'
    ? currentWriter(view)
    : instance;
}

/** Explains why a write cannot complete. Returns null if it will complete without user action. */
function writeBlockedReason(instance: InstanceView | undefined, view: ClusterView): string | null {
  const worst = findLeastHealthyGroup(view);
  if (worst && needsManualRecovery(view))
    return `${segmentAvailabilityText(worst)}, too few for a write quorum. Restart or reconnect a storage node, then resume playback.`;
  // A client that is still connected to the old writer reconnects to the new one automatically.
  if (classifyWriter(view).state !== 'unavailable' || (instance && isNodeReachable(instance)))
    return null;
  return 'The writer is not responding. Restart or reconnect it, or resume playback to wait for a failover.';
}

/**
 * Explains why storage cannot serve one of the instance's pending page reads. Returns null if it
 * can serve them all.
 */
function readBlockedReason({ pendingReads }: InstanceView, view: ClusterView): string | null {
  const group = view.groups.find(
    (each) =>
      !canGroupServeReads(view, each) &&
      pendingReads.some(({ page }) => page >= each.firstPage && page <= each.lastPage),
  );
  return group
    ? `No reachable segment of PG ${group.id} is up to date for this page. Restart or reconnect a storage node, then resume playback.`
    : null;
}
