import type { SessionId } from '../../database/ids.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { ErrorCode, QueryResult } from '../../database/statements/statement.ts';
import { type Effect, send } from '../../engine/effect.ts';
import type { QueryReply } from './messages.ts';

/** Default values for the fields of a `QueryReply`. */
export const EMPTY_REPLY = {
  type: 'REPLY',
  result: null,
  problem: null,
  refused: null,
  lost: false,
  commit: null,
} as const;

/** Adds the transaction status, which MySQL also reports with each reply. */
export const withTransactionStatus = (reply: QueryReply, endsTransaction = false): QueryReply =>
  endsTransaction ? { ...reply, endsTransaction } : reply;

/** Sends a statement's result to the session's client. */
export function replyWithResult(
  session: SessionId,
  result: QueryResult,
  endsTransaction = false,
): Effect {
  const reply: QueryReply = {
    type: 'REPLY',
    session,
    result,
    problem: null,
    refused: null,
    lost: false,
    commit: null,
  };
  return send(clientOfSession(session), withTransactionStatus(reply, endsTransaction));
}

/**
 * Sends a reply saying that this instance did not run the statement. Every reason except
 * `'read-only'` also closes the connection.
 */
export function replyWithRefusal(
  session: SessionId,
  problem: string,
  refused: NonNullable<QueryReply['refused']>,
  canForward = false,
): Effect {
  const reply: QueryReply = {
    ...EMPTY_REPLY,
    session,
    problem,
    refused,
    lost: refused !== 'read-only',
  };
  return send(clientOfSession(session), canForward ? { ...reply, canForward } : reply);
}

/** Notifies the client that its connection was lost before the statement returned a result. */
export function replyWithDisconnect(session: SessionId, problem: string): Effect {
  const reply: QueryReply = { ...EMPTY_REPLY, session, problem, lost: true };
  return send(clientOfSession(session), reply);
}

/** Sends a statement's error message to the session's client. */
export function replyWithError(
  session: SessionId,
  problem: string,
  endsTransaction = false,
  code?: ErrorCode,
): Effect {
  const reply: QueryReply = { ...EMPTY_REPLY, session, problem, ...(code && { code }) };
  return send(clientOfSession(session), withTransactionStatus(reply, endsTransaction));
}
