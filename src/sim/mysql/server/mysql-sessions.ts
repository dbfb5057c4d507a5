import type { RawWriteMessage } from '../../aurora/messages/messages.ts';
import { advanceStatement, armLockWaitTimeoutIfEnabled } from '../../database/advance.ts';
import {
  databaseWith,
  hasActiveStatement,
  openSession,
  submitStatement,
} from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { oldestReadPoint, purgeStep } from '../../database/purge.ts';
import { type RunSessionTimer, scheduleSession } from '../../database/schedule-session.ts';
import { get, put } from '../../database/sorted-map.ts';
import type { ProgressOf } from '../../database/transactions/mini-transaction.ts';
import { RAW_RECORDS_PAGE } from '../../database/workload.ts';
import { arm, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages.ts';
import { noteEffect } from '../notes.ts';
import { connectionOf, sendError, sendRefusal, sendResult } from '../reply.ts';
import type { MysqlRule } from './mysql.ts';
import { cloneInstance, isAwaitingReply, type MysqlInstance, wakeSessions } from './mysql.ts';
import { trackChanges } from './mysql-binlog.ts';
import { scheduleFlush } from './mysql-flush.ts';
import { enqueueCommit, hasLogSpace, logAndApply } from './mysql-log.ts';
import { fetchPage } from './mysql-reads.ts';

const PURGE_DELAY_US = 500;

/** Starts executing a client's statement. The first statement on a connection opens its session. */
export const startStatement: MysqlRule<QueryMessage> = (mysql, { message, atUs }) => {
  const { session, statement, text, connection } = message;
  const { id } = mysql.setup;
  const firstDatabase = mysql.config.volume.databases[0]?.name;
  const isNewConnection = connection !== connectionOf(mysql, session);
  if (isNewConnection && (isAwaitingReply(mysql, session) || get(mysql.db.sessions, session)?.txn))
    return closeAbandonedConnection(mysql, session, atUs);
  if (hasActiveStatement(mysql.db, session)) return [mysql, []];
  const hasSession = get(mysql.db.sessions, session) !== undefined;
  const db = hasSession ? mysql.db : openSession(mysql.db, session, firstDatabase);
  const effects: Effect[] = [noteEffect({ type: 'statement', instance: id, session, text })];
  const next = cloneInstance(mysql);
  if (isNewConnection) next.connections = put(mysql.connections, session, connection);
  next.db = submitStatement(db, session, statement);
  stepStatement(next, session, atUs, effects);
  return [next, effects];
};

/**
 * Refuses a session's new connection until the old one's statement has ended, and its transaction
 * has been rolled back. Otherwise the new statement would become part of that transaction.
 */
function closeAbandonedConnection(
  mysql: MysqlInstance,
  session: SessionId,
  atUs: Micros,
): RuleResult<MysqlInstance> {
  const effects: Effect[] = [sendRefusal(session)];
  if (isAwaitingReply(mysql, session)) return [mysql, effects];
  const next = cloneInstance(mysql);
  next.db = submitStatement(mysql.db, session, { kind: 'rollback' });
  stepStatement(next, session, atUs, effects);
  return [next, effects];
}

/**
 * Resumes a statement after a mini-transaction, or after a wait for a page, a lock or log space.
 */
export const resumeStatement: MysqlRule<RunSessionTimer> = (mysql, { message, atUs }) => {
  if (!hasActiveStatement(mysql.db, message.session)) return [mysql, []];
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  stepStatement(next, message.session, atUs, effects);
  return [next, effects];
};

/**
 * Executes one step of a statement, which produces a mini-transaction, blocks, or ends the
 * statement.
 */
function stepStatement(
  mysql: Mutable<MysqlInstance>,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): void {
  const { db: before, checkpoint, committedLsn } = mysql;
  const step = advanceStatement(before, session, { vdl: checkpoint, readable: committedLsn, atUs });
  if (step.kind === 'mtr') {
    logMiniTransaction(mysql, step, session, atUs, effects);
    return;
  }
  mysql.db = step.db;
  switch (step.kind) {
    case 'miss':
      fetchPage(mysql, step.page, session, effects);
      return;
    case 'wait':
      if (step.on.reason === 'cache-full')
        effects.push(noteEffect({ type: 'cache-full', session }));
      scheduleFlush(mysql, effects);
      mysql.db = armLockWaitTimeoutIfEnabled(step.db, session, atUs, effects);
      return;
    case 'deadlock':
      effects.push(scheduleSession(step.victim));
      mysql.db = armLockWaitTimeoutIfEnabled(step.db, session, atUs, effects);
      break;
    case 'done':
      finishStatement(mysql, session, step, atUs, effects);
      break;
    case 'failed':
      effects.push(sendError(mysql, session, step.problem));
  }
  wakeSessions(mysql, effects);
}

/**
 * Logs and applies a mini-transaction. If the redo log is full, discards the step, and the session
 * retries it after a checkpoint.
 */
function logMiniTransaction(
  mysql: Mutable<MysqlInstance>,
  { db, drafts }: ProgressOf<'mtr'>,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): void {
  if (!hasLogSpace(mysql, drafts.length)) {
    const { logCapacity: limit } = mysql.config;
    const records = mysql.nextLsn - 1 - mysql.checkpoint;
    effects.push(noteEffect({ type: 'log-full', session, records, limit }));
    mysql.stalledSessions = [...mysql.stalledSessions.filter((id) => id !== session), session];
    scheduleFlush(mysql, effects);
    return;
  }
  const entry = trackChanges(mysql, session, drafts, atUs);
  logAndApply(mysql, db, drafts, entry);
  effects.push(scheduleSession(session));
  scheduleFlush(mysql, effects);
  wakeSessions(mysql, effects);
}

/**
 * Sends the statement's result. If the statement commits a transaction, the reply waits until the
 * commit group's log writes complete.
 */
function finishStatement(
  mysql: Mutable<MysqlInstance>,
  session: SessionId,
  { result, commit }: ProgressOf<'done'>,
  atUs: Micros,
  effects: Effect[],
): void {
  if (commit === null) {
    effects.push(sendResult(mysql, session, result));
    // The statement may have closed a read view, which allows more undo to be purged.
    if (mysql.db.undoOverflow > 0) schedulePurge(mysql, effects);
    return;
  }
  const { txn, lsn } = commit;
  enqueueCommit(mysql, { lsn, txn, session, sinceUs: atUs, result }, atUs, effects);
}

/**
 * Commits a transaction that consists of one redo record, without running SQL. Used to measure the
 * latency of a mirrored write in isolation.
 */
export const commitRawRecord: MysqlRule<RawWriteMessage> = (mysql, { message, atUs }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  const [page = RAW_RECORDS_PAGE] = message.pages;
  if (peekPage(mysql.db.cache, page) === undefined) {
    fetchPage(next, page, null, effects);
    return [next, effects];
  }
  if (!hasLogSpace(mysql, 1)) return [mysql, []];
  const txn = mysql.nextLsn;
  const draft = { page, kind: 'commit', txn, delta: { kind: 'touch' } } as const;
  logAndApply(next, mysql.db, [draft]);
  // This transaction uses its LSN as its ID, so later transactions must get higher IDs.
  next.db = databaseWith(next.db, { nextTxn: Math.max(next.db.nextTxn, txn + 1) });
  enqueueCommit(next, { lsn: txn, txn, session: null, sinceUs: atUs, result: null }, atUs, effects);
  scheduleFlush(next, effects);
  return [next, effects];
};

/** Schedules the purge of old row versions, which proceeds one mini-transaction at a time. */
export function schedulePurge(mysql: Mutable<MysqlInstance>, effects: Effect[]): void {
  if (mysql.isPurgeScheduled) return;
  mysql.isPurgeScheduled = true;
  effects.push(arm('purge', PURGE_DELAY_US, signal('PURGE')));
}

/**
 * Runs one purge step, which removes undo that no read view needs. Like any other change, it writes
 * redo and dirties pages.
 */
export function runPurgeStep(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const oldest = Math.min(oldestReadPoint(mysql.db) ?? mysql.committedLsn, mysql.committedLsn);
  const step = purgeStep(mysql.db, oldest, mysql.committedLsn);
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  next.isPurgeScheduled = false;
  if (step.kind !== 'mtr') {
    next.db = step.db;
    if (step.kind === 'miss') fetchPage(next, step.page, null, effects);
    return [next, effects];
  }

  schedulePurge(next, effects);
  if (!hasLogSpace(mysql, step.drafts.length)) return [next, effects];
  logAndApply(next, step.db, step.drafts);
  scheduleFlush(next, effects);
  wakeSessions(next, effects);
  return [next, effects];
}
