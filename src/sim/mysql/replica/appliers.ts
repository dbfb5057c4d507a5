/**
 * The appliers repeat the primary's transactions, each in a session of the replica's own server.
 * Transactions on different rows may overlap, but they commit in the primary's order, as with
 * MySQL's `replica_preserve_commit_order`. An applier is busy until its commit is on the replica's
 * disk, and overlapping commits share that write. Nothing else limits their rate.
 */
import { hasActiveStatement, submitStatement } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { CATALOG_PAGE } from '../../database/pages/layout.ts';
import { catalogBodyOf } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from '../messages.ts';
import { noteEffect } from '../notes.ts';
import type { MysqlInstance } from '../server/mysql.ts';
import { fetchPage } from '../server/mysql-reads.ts';
import type { ApplierTask, Replication } from './replica.ts';
import { beginEntry, beginRowChange, dependsOn } from './row-events.ts';

/** These lie between the workload's ordinary connections and its spare ones. */
const APPLIER_SESSIONS: readonly SessionId[] = [81, 82, 83, 84];

export const isApplierSession = (session: SessionId): boolean => APPLIER_SESSIONS.includes(session);

/** Handles the server's answer to an applier. The answer to a commit makes its entry visible. */
export function onApplierReply(
  replication: Mutable<Replication>,
  { session, problem }: QueryReply,
  atUs: Micros,
  effects: Effect[],
): void {
  replication.problem ??= problem;
  const task = replication.tasks.find((each) => each.session === session);
  if (!task?.isCommitting || problem !== null) return;
  const { lsn, txn, committedUs } = task.entry;
  const [lagUs, tookUs] = [atUs - committedUs, atUs - task.sinceUs];
  replication.tasks = replication.tasks.filter((each) => each !== task);
  replication.appliedLsn = lsn;
  replication.lastLagUs = lagUs;
  const waiting = replication.waiting.length;
  effects.push(noteEffect({ type: 'replica-applied', lsn, txn, lagUs, tookUs, waiting }));
}

/** Gives each free applier the next entry, and each idle session the next step of its entry. */
export function runAppliers(
  server: Mutable<MysqlInstance>,
  replication: Mutable<Replication>,
  atUs: Micros,
  effects: Effect[],
): void {
  if (replication.problem !== null) return;
  assignEntries(server, replication, atUs, effects);
  let mayCommit = true;
  replication.tasks = replication.tasks.map((task) => {
    const isIdle = !hasActiveStatement(server.db, task.session);
    const next =
      isIdle && !task.isCommitting
        ? startNextStep(server, replication, task, mayCommit, effects)
        : task;
    mayCommit &&= isIdle && task.isCommitting;
    return next;
  });
}

function assignEntries(
  server: Mutable<MysqlInstance>,
  replication: Mutable<Replication>,
  sinceUs: Micros,
  effects: Effect[],
): void {
  while (replication.tasks.length < replication.appliers) {
    const { tasks, waiting } = replication;
    const entry = waiting.at(0);
    const session = APPLIER_SESSIONS.find((id) => tasks.every((task) => task.session !== id));
    if (!entry || !session || tasks.some((task) => dependsOn(entry, task.entry))) return;
    const isCommitting = entry.definition !== null;
    server.db = beginEntry(server.db, session, entry);
    if (isCommitting) effects.push(scheduleSession(session));
    replication.waiting = waiting.drop(1);
    replication.tasks = [...tasks, { entry, session, sinceUs, startedRows: 0, isCommitting }];
  }
}

function startNextStep(
  server: Mutable<MysqlInstance>,
  replication: Mutable<Replication>,
  task: ApplierTask,
  mayCommit: boolean,
  effects: Effect[],
): ApplierTask {
  const { entry, session, startedRows } = task;
  const change = entry.rows[startedRows];
  if (!change) {
    if (!mayCommit) return task;
    server.db = submitStatement(server.db, session, { kind: 'commit' });
    effects.push(scheduleSession(session));
    return { ...task, isCommitting: true };
  }
  const catalog = peekPage(server.db.cache, CATALOG_PAGE);
  if (!catalog) {
    if (!server.pendingReads.some(({ page }) => page === CATALOG_PAGE))
      fetchPage(server, CATALOG_PAGE, null, effects);
    return task;
  }
  const db = beginRowChange(server.db, session, catalogBodyOf(catalog), change);
  if (!db.ok) {
    replication.problem = db.problem;
    return task;
  }
  server.db = db.value;
  effects.push(scheduleSession(session));
  return { ...task, startedRows: startedRows + 1 };
}
