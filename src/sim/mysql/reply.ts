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

const sendReply = (reply: QueryReply): Effect => send(clientOfSession(reply.session), reply);

const errorReply = (session: SessionId, problem: string, elsewhere: boolean): QueryReply => ({
  type: 'REPLY',
  session,
  result: null,
  problem,
  elsewhere,
});

export function sendResult(server: Server, session: SessionId, result: QueryResult): Effect {
  const connection = connectionOf(server, session);
  return sendReply({ type: 'REPLY', session, result, problem: null, elsewhere: false, connection });
}

/** Sends an error to the session's client. Set `elsewhere` if it should try the other instance. */
export const sendError = (server: Server, session: SessionId, problem: string, elsewhere = false) =>
  sendReply({
    ...errorReply(session, problem, elsewhere),
    connection: connectionOf(server, session),
  });

/** Returns an effect that answers a query with an error, without running it. */
export const sendRejection = ({ session }: QueryMessage, problem: string): Effect =>
  sendReply(errorReply(session, problem, false));

/** Returns an effect that refuses a statement, because the instance is not open. */
export function sendRefusal(session: SessionId): Effect {
  const problem = 'Cannot connect: this instance is down or still recovering.';
  return sendReply({ ...errorReply(session, problem, true), refused: true });
}
