import type { SessionId } from '../../database/ids.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import { type Effect, send } from '../../engine/effect.ts';
import type { QueryReply } from './messages.ts';

/** A reply that says nothing yet. */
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

/** A statement's result, to the client's end of the connection. */
export function replyWithResult(
  session: SessionId,
  result: QueryResult,
  endsTransaction = false,
): Effect {
  return send(
    clientOfSession(session),
    withTransactionStatus({ ...EMPTY_REPLY, session, result }, endsTransaction),
  );
}

/** A sentence that says why a statement was not run: this is not the instance to ask. */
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

/** The connection is gone, and with it the answer. */
export function replyWithDisconnect(session: SessionId, problem: string): Effect {
  const reply: QueryReply = { ...EMPTY_REPLY, session, problem, lost: true };
  return send(clientOfSession(session), reply);
}

/** A sentence that says why there is no result. */
export function replyWithError(
  session: SessionId,
  problem: string,
  endsTransaction = false,
): Effect {
  return send(
    clientOfSession(session),
    withTransactionStatus({ ...EMPTY_REPLY, session, problem }, endsTransaction),
  );
}
