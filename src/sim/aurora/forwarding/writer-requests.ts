import {
  ensureTransaction,
  hasActiveStatement,
  openSession,
  sessionOf,
  submitStatement,
} from '../../database/database.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { sessionWith } from '../../database/session.ts';
import { get } from '../../database/sorted-map.ts';
import type { Statement } from '../../database/statements/statement.ts';
import { abortTransaction } from '../../database/transactions/outcome.ts';
import type { Delivery, RuleResult } from '../../engine/effect.ts';
import { armForwardTimer, IDLE_TIMEOUT_ERROR, upsertById } from '../access/forwarding.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { ForwardRequest, ForwardTimerMessage } from '../messages/messages-forwarding.ts';
import { quitAfter } from '../messages/quit.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import {
  type ForwardResult,
  findForwardedSession,
  IDLE_TIMEOUT_US,
  isForwardingInUse,
  lostResult,
  openTransactionError,
  sendResult,
  WRITER_STOPPED,
} from '../writer/forwarded-sessions.ts';
import type { ForwardedSession, WriterRule } from '../writer/writer.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { startLocalStatement } from '../writer/writer-sessions.ts';

/**
 * How long the writer remembers a closed connection's last request, so that a delayed copy of that
 * request does not run again (protocol choice).
 */
const CLOSED_SESSION_LINGER_US = 5_000_000;

const IN_PROGRESS: ForwardResult = { kind: 'working' };
const ROLLED_BACK_ERROR = 'The writer rolled back the forwarded transaction. Start it again.';
/**
 * Handles a request forwarded by a replica. A retried request gets the cached response instead of
 * running again.
 */
export const onForwardRequest: WriterRule<ForwardRequest> = (writer, delivery) => {
  const { session: id, epoch, askedUs: requestedUs, begunUs: startedUs, wants } = delivery.message;
  const request = { id, replica: delivery.from, requestedUs, startedUs, response: IN_PROGRESS };
  if (wants === 'end') return onEndRequest(writer, request);
  if (wants !== 'vdl' && wants.kind === 'system' && wants.does === 'quit')
    return [writer, [quitAfter(id, CLOSED_SESSION_LINGER_US)]];
  if (epoch !== writer.epoch) return [writer, [sendResult(request, WRITER_STOPPED)]];
  if (wants === 'vdl')
    return [writer, [sendResult(request, { kind: 'vdl', vdl: writer.volume.vdl })]];
  const existing = findForwardedSession(writer, id);
  const forgetsAnswer =
    existing?.response.kind === 'ran' &&
    hasMutation(writer.settings.mutations, 'forward-runs-twice');
  if (!existing || existing.requestedUs < requestedUs || forgetsAnswer)
    return (
      checkRequestConflict(writer, request) ??
      runForwardedStatement(writer, request, wants, delivery)
    );
  const idleTimer =
    existing.response.kind === 'working' ? [armForwardTimer(id, IDLE_TIMEOUT_US)] : [];
  return [writer, [sendResult(existing, existing.response), ...idleTimer]];
};

/**
 * Checks a new request against the session's state on the writer. Returns null if it can run, or
 * else the result of refusing it or cleaning up first.
 */
function checkRequestConflict(
  writer: Writer,
  request: ForwardedSession,
): RuleResult<Writer> | null {
  const { id, replica, requestedUs, startedUs } = request;
  const existing = findForwardedSession(writer, id);
  const refuse = (problem: string): RuleResult<Writer> => [
    writer,
    [sendResult(request, { kind: 'refused', problem })],
  ];
  if (existing && isForwardingInUse(existing)) {
    if (existing.replica !== replica) return refuse(openTransactionError(existing.replica));
    if (startedUs === existing.startedUs && existing.response.kind === 'ran') return null;
    // The message that ended the previous transaction was lost. Roll that transaction back, so that
    // the replica's retry finds the session free.
    return cancelForwardedTransaction(writer, existing, 'given up');
  }
  if (startedUs !== null && startedUs < requestedUs) return refuse(ROLLED_BACK_ERROR);
  const isBusy =
    hasActiveStatement(writer.db, id) || [...writer.commits].some(({ session }) => session === id);
  return isBusy || get(writer.db.sessions, id)?.txn
    ? refuse(openTransactionError('the writer'))
    : null;
}

function runForwardedStatement(
  before: Writer,
  request: ForwardedSession,
  statement: Statement,
  delivery: Delivery<ForwardRequest>,
): RuleResult<Writer> {
  const { id, startedUs } = request;
  const writer = cloneWriter(before);
  writer.forwarded = upsertById(before.forwarded, request);
  if (!get(writer.db.sessions, id))
    writer.db = openSession(writer.db, id, writer.settings.defaultDatabase);
  if (startedUs !== null) {
    const session = sessionWith(sessionOf(writer.db, id), { txnUs: startedUs });
    writer.db = ensureTransaction(writer.db, session, true).db;
  }
  const { text } = delivery.message;
  const message: QueryMessage = { type: 'QUERY', session: id, begins: false, statement, text };
  const [next, effects] = startLocalStatement(writer, { ...delivery, type: 'QUERY', message });
  return [next, [armForwardTimer(id, IDLE_TIMEOUT_US), ...effects]];
}

/**
 * Handles a replica's request to abort. The abort may arrive before the request that it cancels, so
 * it is recorded to keep that request from running.
 */
function onEndRequest(writer: Writer, request: ForwardedSession): RuleResult<Writer> {
  const existing = findForwardedSession(writer, request.id);
  if (existing && isForwardingInUse(existing)) {
    const isSameTransaction =
      existing.replica === request.replica &&
      (existing.startedUs ?? existing.requestedUs) <= request.requestedUs;
    return isSameTransaction
      ? cancelForwardedTransaction(writer, existing, 'given up')
      : [writer, []];
  }
  if (existing && existing.requestedUs >= request.requestedUs) return [writer, []];
  const next = cloneWriter(writer);
  next.forwarded = upsertById(writer.forwarded, {
    ...request,
    response: lostResult(ROLLED_BACK_ERROR),
  });
  return [next, []];
}

/** Rolls back a forwarded session's transaction when its idle timeout expires. */
export const expireIdleSession: WriterRule<ForwardTimerMessage> = (writer, { message }) => {
  const existing = findForwardedSession(writer, message.session);
  return existing && isForwardingInUse(existing)
    ? cancelForwardedTransaction(writer, existing, 'idle')
    : [writer, []];
};

/**
 * Rolls back a forwarded transaction and releases its locks, unless its commit is already in the
 * log.
 */
function cancelForwardedTransaction(
  writer: Writer,
  existing: ForwardedSession,
  cause: 'idle' | 'given up',
): RuleResult<Writer> {
  const { id, replica } = existing;
  const { work, txn } = sessionOf(writer.db, id);
  if (work === null ? txn === null : work.commit !== null) return [writer, []];
  const next = cloneWriter(writer);
  const busy = work === null ? submitStatement(writer.db, id, { kind: 'rollback' }) : writer.db;
  next.db = abortTransaction(busy, id, cause === 'idle' ? IDLE_TIMEOUT_ERROR : ROLLED_BACK_ERROR);
  next.forwarded = upsertById(writer.forwarded, { ...existing, response: IN_PROGRESS });
  return [
    next,
    [note({ type: 'forward-cancelled', replica, session: id, cause }), scheduleSession(id)],
  ];
}
