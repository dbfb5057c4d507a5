import type { Lsn, SessionId } from '../../database/ids.ts';
import { arm, disarm, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { ForwardRequest, ForwardTimerMessage } from '../messages/messages-forwarding.ts';
import { replyWithDisconnect, replyWithError } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import type { ForwardingSession } from '../replica/forwarding-session-state.ts';
import type { Replica, ReplicaSession } from '../replica/replica.ts';
import { newReplicaSession } from '../replica/replica-transactions.ts';

/** A request is repeated after this long, as TCP would (protocol choice). */
export const FORWARD_RETRY_US = 200_000;

export const IDLE_TIMEOUT_ERROR =
  'The forwarded transaction was idle for a minute (aurora_fwd_writer_idle_timeout) and was rolled back. Start it again.';

export const findForwardingSession = (
  { forwardingSessions }: Replica,
  id: SessionId,
): ForwardingSession | undefined => forwardingSessions.find((each) => each.id === id);

export const replicaSessionOf = (
  { sessions, settings, vdl }: Replica,
  id: SessionId,
): ReplicaSession =>
  sessions.find((each) => each.id === id) ?? newReplicaSession(id, settings.defaultDatabase, vdl);

/** All that the session has written lies at or below this. */
export const lastWrittenLsn = ({ lastCommitLsn, openTxn }: ForwardingSession): Lsn =>
  Math.max(lastCommitLsn, openTxn?.lsn ?? 0);

/** The list with this in the place of what it had for the session. */
export const upsertById = <T extends { readonly id: SessionId }>(
  items: readonly T[],
  item: T,
): readonly T[] => [...items.filter(({ id }) => id !== item.id), item];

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

export function armForwardTimer(session: SessionId, delayUs: Micros): Effect {
  const due: ForwardTimerMessage = { type: 'FORWARD_DUE', session };
  return arm(`forward ${session}`, delayUs, due);
}

export const disarmForwardTimer = (session: SessionId): Effect => disarm(`forward ${session}`);

/** The statement is not run; a transaction goes on. */
export const rejectStatement = (
  { id: instance }: Pick<Replica, 'id'>,
  session: SessionId,
  problem: string,
): readonly Effect[] => [
  note({ type: 'statement-failed', instance, session, problem }),
  replyWithError(session, problem),
];

/** Tells the writer to take back what is not committed. If that is lost, its idle timeout does. */
export function rollBackAtWriter(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
): readonly Effect[] {
  const { id: session, openTxn, pending } = forwarder;
  saveForwardingSession(replica, { ...forwarder, openTxn: null, pending: null });
  const askedUs = pending?.request?.askedUs ?? openTxn?.begunUs;
  if (askedUs === undefined) return [];
  const { epoch, writer } = replica;
  const begunUs = openTxn?.begunUs ?? null;
  const end: ForwardRequest = {
    type: 'FORWARD',
    session,
    epoch,
    askedUs,
    begunUs,
    wants: 'end',
    text: '',
  };
  return [send(writer, end)];
}

/** The statement fails, and its transaction is over at both instances. */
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
    note({ type: 'statement-failed', instance: replica.id, session, problem }),
    replyWithDisconnect(session, problem),
  ];
}

function mayCommit(request: ForwardRequest | null): boolean {
  if (request === null || typeof request.wants === 'string') return false;
  const { kind } = request.wants;
  return kind === 'commit' || (request.begunUs === null && kind !== 'select');
}
