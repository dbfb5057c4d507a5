import { clientOfSession } from '../../database/statements/connections.ts';
import { type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type {
  ForwardedStatementResult,
  ForwardResponse,
  ForwardTimerMessage,
} from '../messages/messages-forwarding.ts';
import { note } from '../notes/note.ts';
import type { ForwardingSession, PendingStatement } from '../replica/forwarding-session-state.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import {
  abortForwardedTransaction,
  armForwardTimer,
  disarmForwardTimer,
  FORWARD_RETRY_US,
  findForwardingSession,
  rejectStatement,
  replicaSessionOf,
  rollBackAtWriter,
  saveForwardingSession,
  updateReplicaSession,
} from './forwarding-session.ts';
import { admitRead, dispatchStatement, findAbortReason } from './replica-requests.ts';

export { abortForwardedTransaction, rollBackAtWriter };

/** So long a statement waits for a writer that says nothing, or for the replica's VDL (protocol choice). */
const NO_PROGRESS_TIMEOUT_US = 5_000_000;

/**
 * So long it waits for a writer that is at it, as InnoDB does for a lock (protocol choice). The writer cannot see the
 * deadlock in which undo stays full for the read view that the waiting transaction has here.
 */
const STATEMENT_TIMEOUT_US = 50_000_000;

const STATEMENT_TIMEOUT_ERROR =
  'The statement timed out after 50 s on the writer, waiting for a lock, undo space, or a write quorum. Any open transaction is lost.';
const WRITER_TIMEOUT_ERROR =
  'The writer did not respond to this replica within 5 s. Any open transaction is lost.';
const CATCH_UP_TIMEOUT_ERROR =
  'The read timed out after 5 s, waiting for the replica to catch up. Run it again, or send it to the writer.';
const REPLICA_STOPPED_ERROR =
  'The replica stopped or lost its connection to the writer. Any open transaction is lost.';

const isReadReady = ({ vdl }: Replica, held: PendingStatement | null): boolean =>
  held?.request === null && held.requiredLsn <= vdl;

/** The replica's VDL has moved: reads that waited for it go on. */
export const wakeReadyReads = (replica: Replica): readonly Effect[] =>
  replica.forwardingSessions
    .filter(({ pending }) => isReadReady(replica, pending))
    .map(({ id }) => armForwardTimer(id, 0));

/** The writer has said something of a request. */
export function onForwardResponse(
  before: Replica,
  { message, atUs }: Delivery<ForwardResponse>,
): RuleResult<Replica> {
  const { session, askedUs, answer } = message;
  const forwarder = findForwardingSession(before, session);
  const held = forwarder?.pending;
  if (!forwarder || !held || held.request?.askedUs !== askedUs) return [before, []];
  const replica = cloneReplica(before);
  switch (answer.kind) {
    case 'working':
      saveForwardingSession(replica, { ...forwarder, pending: { ...held, lastProgressUs: atUs } });
      return [replica, []];
    case 'vdl': {
      const requiredLsn = Math.max(held.requiredLsn, answer.vdl);
      saveForwardingSession(replica, {
        ...forwarder,
        pending: { ...held, request: null, requiredLsn, lastProgressUs: atUs },
      });
      return [replica, wakeReadyReads(replica)];
    }
    case 'refused':
      return [
        replica,
        abortForwardedTransaction(replica, { ...forwarder, pending: null }, answer.problem),
      ];
    case 'lost':
      return [replica, abortForwardedTransaction(replica, forwarder, answer.problem)];
    case 'ran':
      return relayReplyToClient(replica, forwarder, held, answer, atUs);
  }
}

function relayReplyToClient(
  replica: Mutable<Replica>,
  before: ForwardingSession,
  { query }: PendingStatement,
  { reply, open: openTxn, lastId }: ForwardedStatementResult,
  atUs: Micros,
): RuleResult<Replica> {
  const { id } = before;
  const lastCommitLsn = reply.commit?.lsn ?? before.lastCommitLsn;
  const isUndone =
    reply.problem !== null &&
    engineHasRule(replica.settings.engine, 'reads wait for a statement rollback');
  const rollbackLsn = isUndone && openTxn ? openTxn.lsn : (before.rollbackLsn ?? 0);
  const forwarder = { ...before, lastCommitLsn, rollbackLsn, openTxn, lastId, pending: null };
  saveForwardingSession(replica, forwarder);
  const { txn } = replicaSessionOf(replica, id);
  // A deadlock ends a transaction, too.
  updateReplicaSession(
    replica,
    id,
    openTxn ? { txn: txn && { ...txn, writerTxn: openTxn.txn } } : { txn: null, txnLost: false },
  );
  const waitedUs = atUs - query.atUs;
  const effects = [
    disarmForwardTimer(id),
    note({ type: 'forward-answered', replica: replica.id, session: id, waitedUs }),
  ];
  // Of a BEGIN, the writer has done only the commit of what was open.
  if (query.message.statement.kind === 'begin' && reply.problem === null)
    return dispatchStatement(replica, forwarder, { ...query, atUs }, effects);
  return [replica, [...effects, send(clientOfSession(id), reply)]];
}

/** A look at what a session waits for, on a replica that serves. */
export function resumeHeldStatement(
  before: Replica,
  due: Delivery<ForwardTimerMessage>,
): RuleResult<Replica> {
  const forwarder = findForwardingSession(before, due.message.session);
  if (!forwarder?.pending || !isReadReady(before, forwarder.pending))
    return retryOrTimeOutStatement(before, due);
  const replica = cloneReplica(before);
  const abortReason = findAbortReason(replica, forwarder, due.atUs);
  if (abortReason) return [replica, abortForwardedTransaction(replica, forwarder, abortReason)];
  return admitRead(replica, forwarder, forwarder.pending.query, due.atUs, []);
}

/** What cannot go on yet is asked for again, or given up. */
export function retryOrTimeOutStatement(
  before: Replica,
  { message, atUs }: Delivery<ForwardTimerMessage>,
): RuleResult<Replica> {
  const { session } = message;
  const forwarder = findForwardingSession(before, session);
  if (!forwarder?.pending) return [before, []];
  const { query, request, lastProgressUs } = forwarder.pending;
  const replica = cloneReplica(before);
  if (atUs - query.atUs >= STATEMENT_TIMEOUT_US)
    return [replica, abortForwardedTransaction(replica, forwarder, STATEMENT_TIMEOUT_ERROR)];
  if (atUs - lastProgressUs < NO_PROGRESS_TIMEOUT_US)
    return [
      before,
      [
        ...(request ? [send(before.writer, request)] : []),
        armForwardTimer(session, FORWARD_RETRY_US),
      ],
    ];
  if (request)
    return [replica, abortForwardedTransaction(replica, forwarder, WRITER_TIMEOUT_ERROR)];
  saveForwardingSession(replica, { ...forwarder, pending: null });
  return [replica, rejectStatement(replica, session, CATCH_UP_TIMEOUT_ERROR)];
}

/** The replica stops, is promoted, or follows another writer: all that was forwarded is over. */
export const abortAllForwarding = (replica: Mutable<Replica>): readonly Effect[] =>
  replica.forwardingSessions.flatMap((each) =>
    each.pending
      ? abortForwardedTransaction(replica, each, REPLICA_STOPPED_ERROR)
      : rollBackAtWriter(replica, each),
  );
