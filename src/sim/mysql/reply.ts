import type { SessionId } from '../database/ids.ts';
import { clientOfSession } from '../database/statements/connections.ts';
import type { QueryResult } from '../database/statements/statement.ts';
import { type Effect, send } from '../engine/effect.ts';
import type { QueryReply } from './messages.ts';

/** Returns an effect that sends a statement's result to the session's client. */
export function sendResult(session: SessionId, result: QueryResult): Effect {
  const reply: QueryReply = { type: 'REPLY', session, result, problem: null, elsewhere: false };
  return send(clientOfSession(session), reply);
}

/**
 * Returns an effect that sends an error message to the session's client. Set `elsewhere` if the
 * client should try the other instance.
 */
export function sendError(session: SessionId, problem: string, elsewhere = false): Effect {
  const reply: QueryReply = { type: 'REPLY', session, result: null, problem, elsewhere };
  return send(clientOfSession(session), reply);
}

/** Returns an effect that refuses a statement, because the instance is not open. */
export function sendRefusal(session: SessionId): Effect {
  const problem = 'Cannot connect: this instance is down or still recovering.';
  const reply: QueryReply = {
    type: 'REPLY',
    session,
    result: null,
    problem,
    elsewhere: true,
    refused: true,
  };
  return send(clientOfSession(session), reply);
}
