import type { SessionId } from '../database/ids.ts';
import { clientOfSession } from '../database/statements/connections.ts';
import type { QueryResult } from '../database/statements/statement.ts';
import { type Effect, send } from '../engine/effect.ts';
import type { QueryReply } from './messages.ts';

/** A statement's result, to the client's end of the connection. */
export function sendResult(session: SessionId, result: QueryResult): Effect {
  const reply: QueryReply = { type: 'REPLY', session, result, problem: null, elsewhere: false };
  return send(clientOfSession(session), reply);
}

/** A sentence that says why there is no result; `elsewhere` when the other instance may have one. */
export function sendError(session: SessionId, problem: string, elsewhere = false): Effect {
  const reply: QueryReply = { type: 'REPLY', session, result: null, problem, elsewhere };
  return send(clientOfSession(session), reply);
}
