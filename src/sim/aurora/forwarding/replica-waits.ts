import { clientOfSession } from '../../database/statements/connections.ts';
import { type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { armForwardTimer, disarmForwardTimer } from '../access/forwarding.ts';
import type {
  ForwardedStatementResult,
  ForwardResponse,
  ForwardTimerMessage,
} from '../messages/messages-forwarding.ts';
import { note } from '../notes/note.ts';
import { failureEffects } from '../notes/statement-effects.ts';
import {
  abortForwardedTransaction,
  FORWARD_RETRY_US,
  findForwardingSession,
  isReadReady,
  replicaSessionOf,
  saveForwardingSession,
  updateReplicaSession,
  wakeReadyReads,
} from '../replica/forwarding-session.ts';
import type { ForwardingSession, HeldStatement } from '../replica/forwarding-session-state.ts';
import type { ReplicaRule } from '../replica/replica.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { admitRead, dispatchStatement, findAbortReason } from './replica-requests.ts';

/**
 * How long a statement waits for an unresponsive writer, or for the replica's VDL to catch up
 * (protocol choice).
 */
const NO_PROGRESS_TIMEOUT_US = 5_000_000;

/**
 * How long a forwarded statement waits while the writer is still running it. The value matches
 * InnoDB's lock wait timeout (protocol choice).
 *
 * The timeout also breaks a deadlock that the writer cannot detect: the statement waits for undo
 * space, but purge cannot free any because of the session's own read view on this replica.
 */
const STATEMENT_TIMEOUT_US = 50_000_000;

const STATEMENT_TIMEOUT_ERROR =
  'The statement timed out after 50 s on the writer, waiting for a lock, undo space, or a write quorum. Any open transaction is lost.';
const WRITER_TIMEOUT_ERROR =
  'The writer did not respond to this replica within 5 s. Any open transaction is lost.';
const CATCH_UP_TIMEOUT_ERROR =
  'The read timed out after 5 s, waiting for the replica to catch up. Run it again, or send it to the writer.';
/** Handles the writer's response to a forwarded request. Ignores responses to earlier requests. */
export const onForwardResponse: ReplicaRule<ForwardResponse> = (before, { message, atUs }) => {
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
};

function relayReplyToClient(
  replica: Mutable<Replica>,
  before: ForwardingSession,
  { query }: HeldStatement,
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
  // Take the transaction state from the response, since a deadlock can also end a transaction.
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
  // For a BEGIN, the writer has only committed the previous transaction. The BEGIN itself still has
  // to run here.
  if (query.message.statement.kind === 'begin' && reply.problem === null)
    return dispatchStatement(replica, forwarder, { ...query, atUs }, effects);
  return [replica, [...effects, send(clientOfSession(id), reply)]];
}

/**
 * Handles a session's timer on a replica that is serving queries. Starts a held read if it is
 * ready, and otherwise retries or times out.
 */
export const resumeHeldStatement: ReplicaRule<ForwardTimerMessage> = (before, due) => {
  const forwarder = findForwardingSession(before, due.message.session);
  if (!forwarder?.pending || !isReadReady(before, forwarder.pending))
    return retryOrTimeOutStatement(before, due);
  const replica = cloneReplica(before);
  const abortReason = findAbortReason(replica, forwarder, due.atUs);
  if (abortReason) return [replica, abortForwardedTransaction(replica, forwarder, abortReason)];
  return admitRead(replica, forwarder, forwarder.pending.query, due.atUs, []);
};

/**
 * Resends the request of a statement that is still waiting, or fails the statement if it has timed
 * out.
 */
export const retryOrTimeOutStatement: ReplicaRule<ForwardTimerMessage> = (
  before,
  { message, atUs },
) => {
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
  return [replica, failureEffects(replica, session, CATCH_UP_TIMEOUT_ERROR)];
};
