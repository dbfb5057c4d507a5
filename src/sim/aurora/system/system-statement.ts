/**
 * System statements: SQL that inspects or controls an instance instead of reading or writing
 * tables. They bypass the database engine.
 *
 * `onSystemStatement` is the entry point. `variables.ts` serves system variables, `status.ts`
 * serves `replica_host_status` and `SHOW VOLUME STATUS`, `status-probe.ts` checks which replicas
 * are reachable, and `fault-injection.ts` implements `ALTER SYSTEM CRASH` and
 * `ALTER SYSTEM SIMULATE`. `system-query.ts` runs queries of the tables in `system-tables.ts`, and
 * `kill.ts` and `quit.ts` close connections.
 */

import {
  hasActiveStatement,
  openSession,
  sessionOf,
  withSession,
} from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { sessionWith } from '../../database/session.ts';
import { get } from '../../database/sorted-map.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import type { SystemStatement } from '../../database/statements/system.ts';
import { readsSystemTable } from '../../database/statements/system-query.ts';
import { messageResult } from '../../database/transactions/outcome.ts';
import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { failureEffects, resultEffects } from '../notes/statement-effects.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { Writer } from '../writer/writer.ts';
import { startStatement } from '../writer/writer-sessions.ts';
import { executeCrashQuery, executeSimulateQuery } from './fault-injection.ts';
import { killConnection, killedReply } from './kill.ts';
import type { Server } from './server.ts';
import { selectReplicaHostStatus, showVolumeStatus } from './status.ts';
import { deferUntilProbed, findPendingStatusQuery, removeStatusQuery } from './status-probe.ts';
import { executeSystemQuery } from './system-query.ts';
import { readSystemTable, unsimulatedMetricError } from './system-tables.ts';
import { readVariable, selectVariables, showVariables } from './variables.ts';

/**
 * Executes a system statement and replies immediately, unless it must wait for a replica probe.
 * Returns null if the connection is closed or busy, so that the regular statement handler reports
 * the error.
 */
export function onSystemStatement(
  before: Server,
  query: Delivery<QueryMessage>,
): RuleResult<Server> | null {
  const { session, statement, text } = query.message;
  if (before.role === 'writer' && before.killed.includes(session))
    return onKilledSessionQuery(before, query);
  const accepted = acceptConnection(before, query.message);
  if (accepted === null || statement.kind !== 'system' || statement.does === 'quit') return null;
  const server = withStatementTime(accepted, session, query.atUs);
  const deferred = readsReplicaStatus(statement) ? deferUntilProbed(server, query) : null;
  if (deferred) return deferred;
  const startNote = note({ type: 'statement', instance: server.id, session, text });
  if (statement.does === 'kill') {
    const [next, effects] = executeKill(server, statement.connection, session);
    return [next, [startNote, ...effects]];
  }
  const effects = executeSystemStatement(server, statement, query);
  const pending = findPendingStatusQuery(server, query.message);
  return [
    pending ? removeStatusQuery(server, pending) : server,
    [startNote, ...(effects.ok ? effects.value : failureEffects(server, session, effects.problem))],
  ];
}

/** Reports a killed connection to its client, unless the client is opening a new one anyway. */
function onKilledSessionQuery(before: Writer, query: Delivery<QueryMessage>): RuleResult<Server> {
  const { session, begins, text } = query.message;
  const writer = { ...before, killed: before.killed.filter((id) => id !== session) };
  if (begins) return onSystemStatement(writer, query) ?? startStatement(writer, query);
  const startNote = note({ type: 'statement', instance: writer.id, session, text });
  return [writer, [startNote, ...killedReply(writer, session)]];
}

const readsReplicaStatus = (statement: SystemStatement): boolean =>
  statement.does === 'select-replicas' ||
  (statement.does === 'query' && readsSystemTable(statement.query, 'replica_host_status'));

/** Records the start of a session's statement, which `processlist` reports. */
function withStatementTime(server: Server, id: SessionId, statementUs: Micros): Server {
  if (server.role === 'writer') {
    const session = sessionWith(sessionOf(server.db, id), { statementUs });
    return { ...server, db: withSession(server.db, session) };
  }
  const sessions = server.sessions.map((each) =>
    each.id === id ? { ...each, statementUs } : each,
  );
  return { ...server, sessions };
}

function executeKill(server: Server, victim: SessionId, caller: SessionId): RuleResult<Server> {
  const killed = killConnection(server, victim, caller);
  if (!killed.ok) return [server, failureEffects(server, caller, killed.problem)];
  if (victim === caller) return killed.value;
  const [next, effects] = killed.value;
  const result = messageResult(`Connection ${victim} ended.`);
  return [next, [...effects, ...resultEffects(server, caller, result)]];
}

function acceptConnection(server: Server, query: QueryMessage): Server | null {
  const { session, begins } = query;
  if (server.role === 'replica') {
    const isClosed =
      engineHasRule(server.settings.engine, 'transactions belong to connections') &&
      server.sessions.some(({ id, txnLost }) => id === session && txnLost);
    // A query that is already waiting for its probe was accepted before the connection closed.
    return isClosed && !findPendingStatusQuery(server, query) ? null : server;
  }
  const { db, settings } = server;
  if (get(db.sessions, session) !== undefined)
    return hasActiveStatement(db, session) ? null : server;
  return begins ? { ...server, db: openSession(db, session, settings.defaultDatabase) } : null;
}

function executeSystemStatement(
  server: Server,
  statement: Exclude<SystemStatement, { does: 'quit' | 'kill' }>,
  query: Delivery<QueryMessage>,
): Result<readonly Effect[]> {
  const { message, atUs, random } = query;
  const { session } = message;
  const replyWith = (result: Result<QueryResult>): Result<readonly Effect[]> =>
    result.ok ? ok(resultEffects(server, session, result.value)) : result;
  switch (statement.does) {
    case 'select-variables':
      return replyWith(selectVariables(server, session, statement, atUs));
    case 'show-variables':
      return replyWith(showVariables(server, session, statement));
    case 'show-volume-status':
      return replyWith(showVolumeStatus(server));
    case 'select-replicas':
      return replyWith(
        selectReplicaHostStatus(
          server,
          statement.select,
          atUs,
          findPendingStatusQuery(server, message),
        ),
      );
    case 'query': {
      const problem = unsimulatedMetricError(statement.query);
      if (problem) return err(problem);
      return replyWith(
        executeSystemQuery(statement.query, {
          atUs,
          session,
          table: (name) => readSystemTable(server, name, query),
          variable: (variable) => readVariable(server, session, variable),
        }),
      );
    }
    case 'crash':
      return executeCrashQuery(server, session, statement);
    case 'simulate':
      return executeSimulateQuery(server, session, statement, random);
  }
}
