import { describeCause } from '../../analysis/wording/causes.ts';
import type { ClientView, ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { clientOfSession, sessionOfClient } from '../../sim/database/statements/connections.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { classifyWriter } from '../../status/cluster/classify.ts';
import { connectedWriter } from '../../status/cluster/group-copies.ts';
import { needsManualRecovery, quorumConditions } from '../../status/cluster/storage-conditions.ts';
import { suggestSegmentRestore } from '../../status/cluster/suggested-actions.ts';
import {
  currentWriter,
  findInstanceView,
  findRestartingTarget,
  isNodeReachable,
} from '../../status/components/nodes.ts';
import { canGroupServeReads } from '../../status/components/segment-lag.ts';
import { sessionNumber } from '../store/sql-sessions.ts';

/** Why a statement has no reply yet. */
export interface StatementWait {
  /**
   * - `routine`: a part of normal execution, which lasts long only if something is slow.
   * - `outage`: the cluster has to recover first, and does so without help.
   * - `session`: another console session has to end its transaction, or the wait has to time out.
   * - `repair`: the user has to restart or reconnect a storage node.
   */
  readonly kind: 'routine' | 'outage' | 'session' | 'repair';
  readonly text: string;
}

/** At the default network latency, a routine wait takes 1 to 2 ms. */
const ROUTINE_WAIT_US = 20_000;
/** This is long enough for a message that is already in flight to end the wait. */
const BLOCKED_WAIT_US = 3_000;

/** Returns how long a statement may make no progress before the user is told about its wait. */
export const toleratedWaitUs = (wait: StatementWait | null, latencyPermille: number): Micros =>
  Math.max(1, latencyPermille / 1_000) * (isBlocking(wait) ? BLOCKED_WAIT_US : ROUTINE_WAIT_US);

export const isBlocking = (wait: StatementWait | null): boolean =>
  wait !== null && wait.kind !== 'routine';

export const isAwaitingReply = ({ waitingSinceUs, queued }: ClientView): boolean =>
  waitingSinceUs !== null || queued > 0;

export const findClientOfSession = (view: ClusterView, session: SessionId) =>
  view.clients.find(({ id }) => id === clientOfSession(session));

/** Returns what the client's statement waits for, or null if it is executing or in transit. */
export function findStatementWait(client: ClientView, view: ClusterView): StatementWait | null {
  const wait = findWait(client, view);
  return wait && { ...wait, text: `Waiting ${wait.text}` };
}

/** From here on, a text continues the word "waiting". */
function findWait(client: ClientView, view: ClusterView): StatementWait | null {
  const { instance, session } = findServingSession(client, view);
  if (!instance || !isNodeReachable(instance)) return connectionWait(client, instance, view);
  if (session && session.heldBy !== null) return lockWait(session.heldBy, view);
  switch (session?.state) {
    case 'running':
      return null;
    case 'reading a page':
      return pageWait(instance, view);
    case 'waiting for durability':
      return lostQuorumWait(view) ?? { kind: 'routine', text: 'for a write quorum.' };
    case 'waiting for the stream':
      return { kind: 'routine', text: `for ${instance.id} to catch up with the writer.` };
    case 'stalled':
      return lostQuorumWait(view);
    default:
      return connectionWait(client, instance, view);
  }
}

/**
 * Returns the instance that the client is connected to, or the writer if that instance has
 * forwarded the statement, and the client's session on it.
 */
export function findServingSession(client: ClientView, view: ClusterView) {
  const on = (instance: InstanceView | undefined) => ({
    instance,
    session: instance?.sessions.find((each) => each.session === sessionOfClient(client.id)),
  });
  const connected = on(findInstanceView(view, client.endpoint));
  return connected.session?.state === 'waiting for the writer'
    ? on(currentWriter(view))
    : connected;
}

function lockWait(heldBy: SessionId, view: ClusterView): StatementWait {
  const holder = findClientOfSession(view, heldBy);
  const name = holder?.kind === 'console' ? `session ${sessionNumber(heldBy)}` : 'another client';
  const text = `for a row lock that ${name} holds.`;
  if (holder && isAwaitingReply(holder)) {
    const cause = findWait(holder, view);
    return cause && isBlocking(cause)
      ? { ...cause, text: `${text} That connection is waiting ${cause.text}` }
      : { kind: 'routine', text };
  }
  // An application always ends its transaction.
  return holder?.kind === 'console'
    ? { kind: 'session', text: `${text} Run COMMIT or ROLLBACK in that session.` }
    : { kind: 'routine', text };
}

function storageWait(text: string, view: ClusterView): StatementWait {
  if (!needsManualRecovery(view)) return { kind: 'outage', text };
  const advice = suggestSegmentRestore(view, connectedWriter(view))
    ? 'Restart or reconnect a storage node.'
    : 'A restart cannot bring back a destroyed disk.';
  return { kind: 'repair', text: `${text} ${advice}` };
}

function lostQuorumWait(view: ClusterView): StatementWait | null {
  const [gravest] = quorumConditions(view);
  return gravest ? storageWait(`for a write quorum: ${describeCause(gravest)}.`, view) : null;
}

/** A page read needs only one up-to-date segment, not a write quorum. */
function pageWait({ pendingReads }: InstanceView, view: ClusterView): StatementWait {
  const group = view.groups.find(
    (each) =>
      !canGroupServeReads(view, each) &&
      pendingReads.some(({ page }) => page >= each.firstPage && page <= each.lastPage),
  );
  if (!group) return { kind: 'routine', text: 'for a page from storage.' };
  const text = `for a page, but no reachable copy of group ${group.id} is up to date.`;
  return storageWait(text, view);
}

/** Explains why no instance is executing the statement. */
function connectionWait(
  client: ClientView,
  instance: InstanceView | undefined,
  view: ClusterView,
): StatementWait | null {
  const outage = (text: string): StatementWait => ({ kind: 'outage', text });
  const writer = classifyWriter(view);
  const needsWriter = client.endpoint === client.writer || instance === writer.instance;
  if (!needsWriter)
    return instance && !isNodeReachable(instance)
      ? outage(`for ${instance.id}, which is not responding.`)
      : null;
  // No writer can open the volume without a write quorum.
  if (writer.state !== 'writing' && needsManualRecovery(view)) return lostQuorumWait(view);
  const target = writer.state !== 'writing' && findRestartingTarget(view);
  if (target) return outage(`for ${target.id} to restart as the writer.`);
  switch (writer.state) {
    case 'writing':
      return instance === writer.instance
        ? null
        : outage(`to reconnect to the new writer, ${writer.instance.id}.`);
    case 'restarting':
      return outage('for the writer to restart.');
    case 'recovering':
      return outage(`for ${writer.instance.id} to finish recovery.`);
    case 'unavailable':
      return outage('for a failover, because the writer is not responding.');
  }
}
