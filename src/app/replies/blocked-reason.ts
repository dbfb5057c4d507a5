import type { ClientView, ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { clientOfSession, sessionOfClient } from '../../sim/database/statements/connections.ts';
import { minHealthyGroup } from '../../status/components/groups.ts';
import {
  currentWriter,
  findInstanceView,
  isActiveWriter,
  isComingOnline,
  isNodeReachable,
} from '../../status/components/nodes.ts';
import { canGroupServeReads } from '../../status/components/segment-lag.ts';
import { segmentAvailabilityText } from '../selectors/cluster-text.ts';
import { needsManualRecovery } from '../selectors/manual-recovery.ts';
import { type SqlSession, sessionNumber } from '../store/sql-sessions.ts';

/** Whether a client has not heard the answer to everything that it was asked. */
export const isAwaitingReply = ({ waitingSinceUs, queued }: ClientView): boolean =>
  waitingSinceUs !== null || queued > 0;

/** Whether a session asks whoever writes, and has not found anybody who does. */
export function isLookingForWriter(session: SqlSession, view: ClusterView): boolean {
  const client = view.clients.find(({ id }) => id === clientOfSession(session.id));
  const writer = currentWriter(view);
  // Who has asked nothing yet finds whoever writes at once.
  const isEndpointCurrent = client === undefined || client.endpoint === writer?.id;
  return (
    session.endpoint === CLUSTER_ENDPOINT &&
    !(writer && isActiveWriter(writer) && isEndpointCurrent)
  );
}

/**
 * Why a client that waits for an answer will not get one before somebody does something, and what that is; null
 * when it only takes its time.
 */
export function clientBlockedReason(client: ClientView, view: ClusterView): string | null {
  const instance = findServingInstance(client, view);
  const session = findClientSession(instance, client);
  const heldBy = session?.heldBy ?? null;
  if (heldBy !== null) {
    const holder = view.clients.find(({ id }) => id === clientOfSession(heldBy));
    if (!holder) return null;
    // Who holds the row may wait as well; an application always goes on.
    if (isAwaitingReply(holder)) return clientBlockedReason(holder, view);
    return holder.kind === 'console'
      ? `Session ${sessionNumber(heldBy)} holds a row lock that this statement needs. Run COMMIT or ROLLBACK in that session.`
      : null;
  }
  // A read needs one copy, however many a write would take.
  if (instance && session?.state === 'reading a page') return readBlockedReason(instance, view);
  return session?.state === 'running' ? null : writeBlockedReason(instance, view);
}

const findClientSession = (instance: InstanceView | undefined, { id }: ClientView) =>
  instance?.sessions.find((each) => each.session === sessionOfClient(id));

/** Whom a client has asked, or the writer if that one has forwarded it. */
function findServingInstance(client: ClientView, view: ClusterView): InstanceView | undefined {
  const instance = findInstanceView(view, client.endpoint);
  return findClientSession(instance, client)?.state === 'waiting for the writer'
    ? currentWriter(view)
    : instance;
}

/** Why nobody answers who has to write. */
function writeBlockedReason(instance: InstanceView | undefined, view: ClusterView): string | null {
  const worst = minHealthyGroup(view);
  if (worst && needsManualRecovery(view))
    return `${segmentAvailabilityText(worst)}, too few for a write quorum. Restart or reconnect a storage node, then resume playback.`;
  // Who asks at an old address finds the new writer by itself.
  if (view.instances.some(isActiveWriter)) return null;
  const writer = currentWriter(view);
  if (writer && isComingOnline(writer)) return null;
  if (!instance || !isNodeReachable(instance))
    return 'The writer is not responding. Restart or reconnect it, or resume playback to wait for a failover.';
  return null;
}

/** Why nobody can make a page that an instance has asked for. */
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
