/**
 * `CALL mysql.rds_kill(id)`, which closes a connection on this instance and rolls back its
 * transaction. A running statement fails at once, and an idle client gets the error on its next
 * statement.
 */

import { hasActiveStatement } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { disarm, type RuleResult } from '../../engine/effect.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import { statusQueryTimerName } from '../access/status-query.ts';
import { replyWithDisconnect } from '../messages/reply.ts';
import { failureEffects } from '../notes/statement-effects.ts';
import { replicaSessionOf, updateReplicaSession } from '../replica/forwarding-session.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { disconnectSession } from '../replica/replica-ddl.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { isForwardingInUse } from '../writer/forwarded-sessions.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { listConnections } from './connections.ts';
import { closeWriterSession } from './quit.ts';
import type { Server } from './server.ts';

const KILLED_ERROR =
  'The connection was lost: mysql.rds_kill ended it. Any open transaction was rolled back.';
const KILLED_DURING_COMMIT_ERROR =
  'The connection was lost: mysql.rds_kill ended it. If a commit was in progress, its outcome is unknown.';
const ENGINE_TOO_OLD_ERROR =
  'This run uses an older version of the simulator, which cannot end a connection. Open a new scenario to use mysql.rds_kill.';

/** Fails a session's statement because its connection was killed. */
export const killedReply = (server: Server, session: SessionId, problem = KILLED_ERROR) =>
  failureEffects(server, session, problem, replyWithDisconnect);

/** Closes the connection `victim`. If that is the caller's own, the effects include its reply. */
export function killConnection(
  server: Server,
  victim: SessionId,
  caller: SessionId,
): Result<RuleResult<Server>> {
  if (!engineHasRule(server.settings.engine, 'operators can inspect instances'))
    return err(ENGINE_TOO_OLD_ERROR);
  if (!listConnections(server).some(({ id, isOpen }) => id === victim && isOpen))
    return err(
      `Unknown thread id: ${victim}. Run SHOW PROCESSLIST to list the connections of ${server.id}. Each instance has its own.`,
    );
  if (server.role === 'replica') return ok(killOnReplica(server, victim, victim === caller));
  const forwarded = server.forwarded.find((each) => each.id === victim && isForwardingInUse(each));
  return forwarded
    ? err(`Connection ${victim} is forwarded by ${forwarded.replica}. End it there.`)
    : ok(killOnWriter(server, victim, victim === caller));
}

function killOnReplica(before: Replica, id: SessionId, isCaller: boolean): RuleResult<Replica> {
  const replica = cloneReplica(before);
  const effects = disconnectSession(replica, replicaSessionOf(replica, id), KILLED_ERROR);
  if (!isCaller) return [replica, effects];
  updateReplicaSession(replica, id, { txnLost: false });
  return [replica, [...effects, ...killedReply(replica, id)]];
}

function killOnWriter(before: Writer, id: SessionId, isCaller: boolean): RuleResult<Writer> {
  const writer = cloneWriter(before);
  const effects = closeWriterSession(writer, id);
  const isOther = ({ session }: { readonly session: SessionId | null }) => session !== id;
  const commits = [...before.commits].filter(isOther);
  if (hasActiveStatement(before.db, id) || commits.length < before.commits.length) {
    // A commit that is already in the log still becomes durable, but is never acknowledged.
    writer.commits = AppendLog.of(commits);
    return [writer, [...effects, ...killedReply(writer, id, KILLED_DURING_COMMIT_ERROR)]];
  }
  if (isCaller || !before.statusQueries.every(isOther)) {
    writer.statusQueries = before.statusQueries.filter(isOther);
    return [writer, [...effects, disarm(statusQueryTimerName(id)), ...killedReply(writer, id)]];
  }
  writer.killed = [...before.killed, id];
  return [writer, effects];
}
