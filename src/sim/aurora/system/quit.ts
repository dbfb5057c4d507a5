/** Closes a connection at the client's request (MySQL's COM_QUIT). The client gets no reply. */

import { hasActiveStatement } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { get } from '../../database/sorted-map.ts';
import { closeSession } from '../../database/transactions/close-session.ts';
import { type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { disarmForwardTimer } from '../access/forwarding.ts';
import { QUIT, quitAfter } from '../messages/quit.ts';
import {
  findForwardingSession,
  forwardRequest,
  rollBackAtWriter,
} from '../replica/forwarding-session.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { onReadViewClosed, wakeSessions } from '../writer/writer-wake.ts';
import type { Server } from './server.ts';

/** How often an instance checks whether a closed connection's statement has ended. */
const BUSY_RETRY_US = 50_000;

/**
 * Rolls back a session's transaction and forgets the session. As in MySQL, a running statement
 * finishes first, so an autocommit write still commits.
 */
export function quitSession(server: Server, id: SessionId, atUs: Micros): RuleResult<Server> {
  if (isRunningStatement(server, id)) return [server, [quitAfter(id, BUSY_RETRY_US)]];
  if (server.role === 'replica') return forgetReplicaSession(server, id, atUs);
  const writer = cloneWriter(server);
  writer.killed = server.killed.filter((each) => each !== id);
  writer.forwarded = server.forwarded.filter((each) => each.id !== id);
  return [writer, [disarmForwardTimer(id), ...closeWriterSession(writer, id)]];
}

function isRunningStatement(server: Server, id: SessionId): boolean {
  if (server.statusQueries.some(({ session }) => session === id)) return true;
  if (server.role === 'writer') return hasActiveStatement(server.db, id);
  return (
    server.sessions.some((each) => each.id === id && each.work !== null) ||
    Boolean(findForwardingSession(server, id)?.pending)
  );
}

/** Removes a session from the writer, after rolling back its changes if it has made any. */
export function closeWriterSession(writer: Mutable<Writer>, id: SessionId): Effect[] {
  const effects: Effect[] = [];
  if (get(writer.db.sessions, id) === undefined) return effects;
  writer.db = closeSession(writer.db, id);
  if (hasActiveStatement(writer.db, id)) effects.push(scheduleSession(id));
  wakeSessions(writer, effects);
  onReadViewClosed(writer, effects);
  return effects;
}

function forgetReplicaSession(before: Replica, id: SessionId, atUs: Micros): RuleResult<Replica> {
  const replica = cloneReplica(before);
  replica.sessions = before.sessions.filter((each) => each.id !== id);
  const forwarder = findForwardingSession(before, id);
  if (forwarder === undefined) return [replica, []];
  const rollback = rollBackAtWriter(replica, forwarder);
  replica.forwardingSessions = before.forwardingSessions.filter((each) => each !== forwarder);
  const quit = forwardRequest(replica, id, atUs, null, QUIT);
  return [replica, [...rollback, send(replica.writer, quit)]];
}
