import { hasActiveStatement, openSession } from '../../database/database.ts';
import { get } from '../../database/sorted-map.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import type { SystemStatement } from '../../database/statements/system.ts';
import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { ok, type Result } from '../../engine/result.ts';
import { refusal } from '../forwarding/forwarder.ts';
import type { Query } from '../messages/messages.ts';
import { replyWithResult } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { playsBy } from '../settings/engine-version.ts';
import { executeCrashQuery, simulate } from './inject.ts';
import type { Server } from './server.ts';
import { replicaStatus, volumeStatus } from './status.ts';
import { awaitProbe, pendingQuery, withoutQuery } from './status-probe.ts';
import { selectVariables, showVariables } from './variables.ts';

/** Answers at once, unless replicas have to be asked first; null where the connection is gone or busy, which is told as for any statement. */
export function takeStatement(before: Server, query: Delivery<Query>): RuleResult<Server> | null {
  const { session, statement, text } = query.message;
  const server = connected(before, query.message);
  if (server === null || statement.kind !== 'system') return null;
  const deferred = statement.does === 'select-replicas' ? awaitProbe(server, query) : null;
  if (deferred) return deferred;
  const begun = note({ type: 'statement', instance: server.id, session, text });
  const effects = done(server, statement, query);
  const pending = pendingQuery(server, query.message);
  return [
    pending ? withoutQuery(server, pending) : server,
    [begun, ...(effects.ok ? effects.value : refusal(server, session, effects.problem))],
  ];
}

function connected(server: Server, query: Query): Server | null {
  const { session, begins } = query;
  if (server.role === 'replica') {
    const isClosed =
      playsBy(server.settings.engine, 'transactions belong to connections') &&
      server.sessions.some(({ id, lost }) => id === session && lost);
    // A query that is already waiting for its probe was accepted before the connection closed.
    return isClosed && !pendingQuery(server, query) ? null : server;
  }
  const { db, settings } = server;
  if (get(db.sessions, session) !== undefined)
    return hasActiveStatement(db, session) ? null : server;
  return begins ? { ...server, db: openSession(db, session, settings.firstDatabase) } : null;
}

function done(
  server: Server,
  statement: SystemStatement,
  { message, atUs, random }: Delivery<Query>,
): Result<readonly Effect[]> {
  const { session } = message;
  const replyWith = (result: Result<QueryResult>): Result<readonly Effect[]> => {
    if (!result.ok) return result;
    const rows = result.value.kind === 'rows' ? result.value.rows.length : 0;
    const replied = note({ type: 'replied', instance: server.id, session, rows });
    return ok([replied, replyWithResult(session, result.value)]);
  };
  switch (statement.does) {
    case 'select-variables':
      return replyWith(selectVariables(server, session, statement, atUs));
    case 'show-variables':
      return replyWith(showVariables(server, session, statement));
    case 'show-volume-status':
      return replyWith(volumeStatus(server));
    case 'select-replicas':
      return replyWith(
        replicaStatus(server, statement.select, atUs, pendingQuery(server, message)),
      );
    case 'crash':
      return executeCrashQuery(server, session, statement);
    case 'simulate':
      return simulate(server, session, statement, random);
  }
}
