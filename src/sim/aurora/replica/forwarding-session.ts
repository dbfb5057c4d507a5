import type { Lsn, SessionId } from '../../database/ids.ts';
import { type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { armForwardTimer, disarmForwardTimer, upsertById } from '../access/forwarding.ts';
import type { ForwardRequest } from '../messages/messages-forwarding.ts';
import { replyWithDisconnect } from '../messages/reply.ts';
import { failureEffects } from '../notes/statement-effects.ts';
import type { ForwardingSession, HeldStatement } from './forwarding-session-state.ts';
import type { Replica, ReplicaSession } from './replica.ts';
import { newReplicaSession } from './replica-transactions.ts';

/**
 * The interval at which an unanswered request is resent, modeling TCP retransmission (protocol
 * choice).
 */
export const FORWARD_RETRY_US = 200_000;

export const findForwardingSession = (
  { forwardingSessions }: Replica,
  id: SessionId,
): ForwardingSession | undefined => forwardingSessions.find((each) => each.id === id);

export const replicaSessionOf = (
  { sessions, settings, vdl }: Replica,
  id: SessionId,
): ReplicaSession =>
  sessions.find((each) => each.id === id) ?? newReplicaSession(id, settings.defaultDatabase, vdl);

/**
 * Returns an upper bound on the LSNs that the session has written, including its open transaction.
 */
export const lastWrittenLsn = ({ lastCommitLsn, openTxn }: ForwardingSession): Lsn =>
  Math.max(lastCommitLsn, openTxn?.lsn ?? 0);

export function saveForwardingSession(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
): void {
  replica.forwardingSessions = upsertById(replica.forwardingSessions, forwarder);
}

export function updateReplicaSession(
  replica: Mutable<Replica>,
  id: SessionId,
  changes: Partial<ReplicaSession>,
): void {
  replica.sessions = upsertById(replica.sessions, { ...replicaSessionOf(replica, id), ...changes });
}

export const forwardRequest = (
  { epoch }: Replica,
  session: SessionId,
  askedUs: Micros,
  begunUs: Micros | null,
  wants: ForwardRequest['wants'],
  text = '',
): ForwardRequest => ({ type: 'FORWARD', session, epoch, askedUs, begunUs, wants, text });

/**
 * Requests that the writer roll back the session's uncommitted work. If the request is lost, the
 * writer's idle timeout rolls it back instead.
 */
export function rollBackAtWriter(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
): readonly Effect[] {
  const { id: session, openTxn, pending } = forwarder;
  saveForwardingSession(replica, { ...forwarder, openTxn: null, pending: null });
  const askedUs = pending?.request?.askedUs ?? openTxn?.begunUs;
  if (askedUs === undefined) return [];
  const end = forwardRequest(replica, session, askedUs, openTxn?.begunUs ?? null, 'end');
  return [send(replica.writer, end)];
}

/** Fails the statement and ends its transaction on both the replica and the writer. */
export function abortForwardedTransaction(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
  cause: string,
): readonly Effect[] {
  const { id: session, pending } = forwarder;
  const problem = mayCommit(pending?.request ?? null)
    ? `${cause} The write may have committed: check before you retry it.`
    : cause;
  updateReplicaSession(replica, session, { txn: null, txnLost: false });
  return [
    ...rollBackAtWriter(replica, forwarder),
    disarmForwardTimer(session),
    ...failureEffects(replica, session, problem, replyWithDisconnect),
  ];
}

function mayCommit(request: ForwardRequest | null): boolean {
  if (request === null || typeof request.wants === 'string') return false;
  const { kind } = request.wants;
  return kind === 'commit' || (request.begunUs === null && kind !== 'select');
}

export const isReadReady = ({ vdl }: Replica, held: HeldStatement | null): boolean =>
  held?.request === null && held.requiredLsn <= vdl;

/** Wakes the reads that were waiting for the replica's VDL to reach its current value. */
export const wakeReadyReads = (replica: Replica): readonly Effect[] =>
  replica.forwardingSessions
    .filter(({ pending }) => isReadReady(replica, pending))
    .map(({ id }) => armForwardTimer(id, 0));

const REPLICA_STOPPED_ERROR =
  'The replica stopped or lost its connection to the writer. Any open transaction is lost.';

/**
 * Aborts all forwarded work. Called when the replica stops, is promoted, or switches to another
 * writer.
 */
export const abortAllForwarding = (replica: Mutable<Replica>): readonly Effect[] =>
  replica.forwardingSessions.flatMap((each) =>
    each.pending
      ? abortForwardedTransaction(replica, each, REPLICA_STOPPED_ERROR)
      : rollBackAtWriter(replica, each),
  );
