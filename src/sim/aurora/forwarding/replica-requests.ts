/**
 * Write forwarding: a session on a replica can run writes, which the replica forwards to the writer
 * (AWS documentation: Write forwarding). Reads stay local, but may wait for the replica to catch
 * up, depending on the session's consistency level (eventual, session or global).
 *
 * This file accepts statements on the replica, and `route.ts` decides where each one runs.
 * `replica-waits.ts` handles responses, retries and timeouts. `writer-requests.ts` is the writer's
 * side, which caches each session's last response so that retries are idempotent.
 */

import type { SessionId } from '../../database/ids.ts';
import { evaluateSelectValues } from '../../database/reads/values.ts';
import type { ReadConsistency } from '../../database/statements/statement.ts';
import { messageResult } from '../../database/transactions/outcome.ts';
import { type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { armForwardTimer, IDLE_TIMEOUT_ERROR } from '../access/forwarding.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { ForwardRequest } from '../messages/messages-forwarding.ts';
import { note } from '../notes/note.ts';
import { failureEffects, resultEffects } from '../notes/statement-effects.ts';
import {
  abortForwardedTransaction,
  FORWARD_RETRY_US,
  findForwardingSession,
  forwardRequest,
  lastWrittenLsn,
  replicaSessionOf,
  saveForwardingSession,
  updateReplicaSession,
} from '../replica/forwarding-session.ts';
import type { ForwardingSession } from '../replica/forwarding-session-state.ts';
import type { ReplicaRule } from '../replica/replica.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { executeOnReplica } from '../replica/replica-sessions.ts';
import { executeTransactionControl } from '../replica/replica-transactions.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { REPEATABLE_READ_REQUIRED_ERROR, routeStatement } from './route.ts';

const ENGINE_TOO_OLD_ERROR =
  'This run uses an older version of the simulator, which has no write forwarding. Open a new scenario to use it.';
const IN_TRANSACTION_ERROR =
  'The read consistency level cannot change inside a transaction: COMMIT or ROLLBACK first.';
const CONNECTION_LOST_ERROR =
  'The replica restarted or lost its connection to the writer, so the transaction was rolled back. Start it again.';

const CONSISTENCY_DESCRIPTIONS: Readonly<Record<ReadConsistency, string>> = {
  eventual: 'reads do not wait and may be stale',
  session: 'reads wait for this session’s writes',
  global: 'reads wait for the commits of all sessions',
};

/** Handles a query sent to a replica. It runs locally unless its session uses write forwarding. */
export const onReplicaQuery: ReplicaRule<QueryMessage> = (before, query) => {
  const { session: id, statement, text } = query.message;
  const effects: Effect[] = [note({ type: 'statement', instance: before.id, session: id, text })];
  if (before.forwardingSessions.length === 0 && statement.kind !== 'set-consistency')
    return executeOnReplica(before, query, effects);
  const replica = cloneReplica(before);
  const forwarder = findForwardingSession(replica, id);
  const abortReason = forwarder && findAbortReason(replica, forwarder, query.atUs);
  if (abortReason) effects.push(...abortForwardedTransaction(replica, forwarder, abortReason));
  else if (statement.kind === 'set-consistency' && !replicaSessionOf(replica, id).txnLost)
    effects.push(...setConsistencyLevel(replica, id, statement.level));
  else if (forwarder) return dispatchStatement(replica, forwarder, query, effects);
  else return executeOnReplica(before, query, effects);
  return [replica, effects];
};

/**
 * Returns the reason that a session's transaction must abort, or null if it can continue or there
 * is none.
 */
export function findAbortReason(
  replica: Replica,
  { id, openTxn }: ForwardingSession,
  atUs: Micros,
): string | null {
  const { txnLost } = replicaSessionOf(replica, id);
  if (txnLost) return txnLost === true ? CONNECTION_LOST_ERROR : txnLost;
  return openTxn !== null && atUs >= openTxn.expiresUs ? IDLE_TIMEOUT_ERROR : null;
}

function setConsistencyLevel(
  replica: Mutable<Replica>,
  id: SessionId,
  level: ReadConsistency | '',
): readonly Effect[] {
  const { txn, isolation } = replicaSessionOf(replica, id);
  if (!engineHasRule(replica.settings.engine, 'replicas forward writes'))
    return failureEffects(replica, id, ENGINE_TOO_OLD_ERROR);
  if (txn !== null) return failureEffects(replica, id, IN_TRANSACTION_ERROR);
  if (level === '') {
    replica.forwardingSessions = replica.forwardingSessions.filter((each) => each.id !== id);
    return replyOk(replica, id, 'Write forwarding is off.');
  }
  if (isolation !== 'repeatable-read')
    return failureEffects(replica, id, REPEATABLE_READ_REQUIRED_ERROR);
  const fresh = { id, lastCommitLsn: 0, lastId: 0, readOnly: false, openTxn: null, pending: null };
  saveForwardingSession(replica, { ...(findForwardingSession(replica, id) ?? fresh), level });
  return replyOk(replica, id, `Write forwarding is on; ${CONSISTENCY_DESCRIPTIONS[level]}.`);
}

const replyOk = (replica: Replica, session: SessionId, text: string): readonly Effect[] =>
  resultEffects(replica, session, messageResult(text));

/** Routes a statement: runs it locally, forwards it to the writer, or rejects it. */
export function dispatchStatement(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
  query: Delivery<QueryMessage>,
  effects: Effect[],
): RuleResult<Replica> {
  const { id } = forwarder;
  // Create the replica session now, so that it exists while its first statement is waiting.
  updateReplicaSession(replica, id, {});
  const route = routeStatement(query.message.statement, replicaSessionOf(replica, id), forwarder);
  switch (route.to) {
    case 'rejected':
      return [replica, [...effects, ...failureEffects(replica, id, route.problem)]];
    case 'local':
      return runLocally(replica, forwarder, query, effects);
    case 'read':
      return awaitReadView(replica, forwarder, query, effects);
    case 'writer':
      effects.push(
        note({ type: 'forwarded', replica: replica.id, session: id, writer: replica.writer }),
      );
      return [replica, [...effects, ...holdStatement(replica, forwarder, query, route.statement)]];
  }
}

/**
 * Sends the request `wants` to the writer and holds the statement until the writer responds. If
 * `wants` is null, sends nothing and holds the statement until the replica has applied the
 * session's own writes.
 */
function holdStatement(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
  query: Delivery<QueryMessage>,
  wants: ForwardRequest['wants'] | null,
): readonly Effect[] {
  const { session, text } = query.message;
  const { writer } = replica;
  const askedUs = query.atUs;
  const begunUs = replicaSessionOf(replica, session).txn && (forwarder.openTxn?.begunUs ?? askedUs);
  const request = wants && forwardRequest(replica, session, askedUs, begunUs, wants, text);
  saveForwardingSession(replica, {
    ...forwarder,
    pending: { query, request, requiredLsn: lastWrittenLsn(forwarder), lastProgressUs: askedUs },
  });
  return [...(request ? [send(writer, request)] : []), armForwardTimer(session, FORWARD_RETRY_US)];
}

/**
 * Delays a read until the replica satisfies the session's consistency level. Global consistency
 * requires the writer's current VDL, since only the writer has the latest commits (protocol
 * choice). A transaction that already has a read view keeps it, and waits only for its own writes.
 */
function awaitReadView(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
  query: Delivery<QueryMessage>,
  effects: Effect[],
): RuleResult<Replica> {
  const { id: session, level } = forwarder;
  const { vdl } = replica;
  const hasView = (replicaSessionOf(replica, session).txn?.view ?? null) !== null;
  const needsWriterVdl =
    level === 'global' && (!hasView || query.message.statement.kind === 'begin');
  const needs = needsWriterVdl ? null : lastWrittenLsn(forwarder);
  const mayBeStale = level === 'eventual' && (forwarder.rollbackLsn ?? 0) <= vdl;
  if (mayBeStale || (needs !== null && needs <= vdl))
    return admitRead(replica, forwarder, query, query.atUs, effects);
  effects.push(note({ type: 'read-held', replica: replica.id, session, vdl, needs }));
  return [
    replica,
    [...effects, ...holdStatement(replica, forwarder, query, needsWriterVdl ? 'vdl' : null)],
  ];
}

/** Starts a read once the replica has caught up enough for the session's consistency level. */
export function admitRead(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
  query: Delivery<QueryMessage>,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Replica> {
  const { id: session, level } = forwarder;
  const details = {
    level,
    vdl: replica.vdl,
    written: lastWrittenLsn(forwarder),
    waitedUs: atUs - query.atUs,
  };
  effects.push(note({ type: 'read-admitted', replica: replica.id, session, ...details }));
  return runLocally(replica, forwarder, { ...query, atUs }, effects);
}

function runLocally(
  replica: Mutable<Replica>,
  forwarder: ForwardingSession,
  query: Delivery<QueryMessage>,
  effects: Effect[],
): RuleResult<Replica> {
  const { id, lastId } = forwarder;
  const { message, atUs } = query;
  const { statement: original } = message;
  const session = replicaSessionOf(replica, id);
  const readOnly = original.kind === 'begin' ? original.readOnly === true : forwarder.readOnly;
  saveForwardingSession(replica, { ...forwarder, readOnly, pending: null });
  if (original.kind === 'begin') {
    updateReplicaSession(replica, id, {
      ...executeTransactionControl({ ...session, statementUs: atUs }, original, replica)?.session,
    });
    return [replica, [...effects, ...replyOk(replica, id, 'Transaction started.')]];
  }
  const statement =
    original.kind === 'values'
      ? evaluateSelectValues(original, session.database, { atUs, lastId })
      : original;
  return executeOnReplica(replica, { ...query, message: { ...message, statement } }, effects);
}
