import type { SessionId } from '../database/ids.ts';
import { get, type SortedMap } from '../database/sorted-map.ts';
import { clientOfSession } from '../database/statements/connections.ts';
import type { QueryResult } from '../database/statements/statement.ts';
import { type Effect, send } from '../engine/effect.ts';
import type { QueryMessage, QueryReply } from './messages.ts';

interface Server {
  readonly connections: SortedMap<SessionId, number>;
}

export const connectionOf = ({ connections }: Server, session: SessionId): number =>
  get(connections, session) ?? 0;

/** Returns an effect that sends a statement's result to the session's client. */
export function sendResult(server: Server, session: SessionId, result: QueryResult): Effect {
  const connection = connectionOf(server, session);
  const reply: QueryReply = {
    type: 'REPLY',
    session,
    result,
    problem: null,
    elsewhere: false,
    connection,
  };
  return send(clientOfSession(session), reply);
}

/**
 * Returns an effect that sends an error message to the session's client. Set `elsewhere` if the
 * client should try the other instance.
 */
export function sendError(
  server: Server,
  session: SessionId,
  problem: string,
  elsewhere = false,
): Effect {
  const connection = connectionOf(server, session);
  const reply: QueryReply = {
    type: 'REPLY',
    session,
    result: null,
    problem,
    elsewhere,
    connection,
  };
  return send(clientOfSession(session), reply);
}

/** Returns an effect that answers a query with an error, without running it. */
export function sendRejection({ session }: QueryMessage, problem: string): Effect {
  const reply: QueryReply = { type: 'REPLY', session, result: null, problem, elsewhere: false };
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
