import { advanceStatement, armLockWaitTimeout } from '../../database/advance.ts';
import {
  databaseWith,
  hasActiveStatement,
  openSession,
  submitStatement,
} from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { applyMtr } from '../../database/install.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { oldestReadPoint, purgeStep } from '../../database/purge.ts';
import { get } from '../../database/sorted-map.ts';
import type { StatementProgress } from '../../database/transactions/mini-transaction.ts';
import { type RunSessionTimer, scheduleSession } from '../../database/turn.ts';
import { arm, type Delivery, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query, Raw } from '../messages.ts';
import { note } from '../notes.ts';
import { sendResult, unanswered } from '../reply.ts';
import { cloneInstance, count, type Mysql } from './mysql.ts';
import { flushSoon } from './mysql-flush.ts';
import { commitSoon, hasLogSpace, stamp } from './mysql-log.ts';
import { fetchPage } from './mysql-reads.ts';
import { wake } from './mysql-wake.ts';

type Part<K extends StatementProgress['kind']> = Extract<StatementProgress, { readonly kind: K }>;

const PURGE_PAUSE_US = 500;

/** A statement arrives on a connection; the connection is opened with the first one. */
export function startStatement(
  mysql: Mysql,
  { message, atUs }: Delivery<Query>,
): RuleResult<Mysql> {
  const { session, statement, text } = message;
  const { id, firstDatabase } = mysql.setup;
  if (hasActiveStatement(mysql.db, session)) return [mysql, []];
  const hasSession = get(mysql.db.sessions, session) !== undefined;
  const db = hasSession ? mysql.db : openSession(mysql.db, session, firstDatabase);
  const effects: Effect[] = [note({ type: 'statement', instance: id, session, text })];
  const next = cloneInstance(mysql);
  next.db = submitStatement(db, session, statement);
  progress(next, session, atUs, effects);
  return [next, effects];
}

/** Goes on with a statement after a mini-transaction, a page, a lock or room in the log. */
export function runStatement(
  mysql: Mysql,
  { message, atUs }: Delivery<RunSessionTimer>,
): RuleResult<Mysql> {
  if (!hasActiveStatement(mysql.db, message.session)) return [mysql, []];
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  progress(next, message.session, atUs, effects);
  return [next, effects];
}

/** One step of a statement: a mini-transaction, a wait, or the end. */
function progress(
  mysql: Mutable<Mysql>,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): void {
  const { db: before, checkpoint, committed } = mysql;
  const step = advanceStatement(before, session, { vdl: checkpoint, readable: committed, atUs });
  count(mysql, 'hits', step.db.cache.uses - before.cache.uses);
  if (step.kind === 'mtr') {
    putInLog(mysql, step, session, effects);
    return;
  }
  mysql.db = step.db;
  switch (step.kind) {
    case 'miss':
      fetchPage(mysql, step.page, session, effects);
      return;
    case 'wait':
      if (step.on.reason === 'cache-full') effects.push(note({ type: 'cache-full', session }));
      flushSoon(mysql, effects);
      mysql.db = armLockWaitTimeout(step.db, session, atUs, effects);
      return;
    case 'deadlock':
      effects.push(scheduleSession(step.victim));
      mysql.db = armLockWaitTimeout(step.db, session, atUs, effects);
      break;
    case 'done':
      done(mysql, session, step, atUs, effects);
      break;
    case 'failed':
      effects.push(unanswered(session, step.problem));
  }
  wake(mysql, effects);
}

/** The mini-transaction goes into the log buffer, or the statement waits for a checkpoint as if untouched. */
function putInLog(
  mysql: Mutable<Mysql>,
  { db, drafts }: Part<'mtr'>,
  session: SessionId,
  effects: Effect[],
): void {
  if (!hasLogSpace(mysql, drafts.length)) {
    const { logRecords: limit } = mysql.setup;
    const records = mysql.nextLsn - 1 - mysql.checkpoint;
    effects.push(note({ type: 'log-full', session, records, limit }));
    mysql.stalled = [...mysql.stalled.filter((id) => id !== session), session];
    flushSoon(mysql, effects);
    return;
  }
  mysql.db = applyMtr(db, stamp(mysql, drafts));
  effects.push(scheduleSession(session));
  flushSoon(mysql, effects);
  wake(mysql, effects);
}

/** The reply goes at once, unless a commit has to wait for its group's log writes. */
function done(
  mysql: Mutable<Mysql>,
  session: SessionId,
  { result, commit }: Part<'done'>,
  atUs: Micros,
  effects: Effect[],
): void {
  if (commit === null) {
    effects.push(sendResult(session, result));
    // A read view may have ended.
    if (mysql.db.undoOverflow > 0) purgeSoon(mysql, effects);
    return;
  }
  const { txn, lsn } = commit;
  commitSoon(mysql, { lsn, txn, session, sinceUs: atUs, result }, atUs, effects);
}

/** A transaction of one log record, without statements: for measuring the five steps alone. */
export function writeRaw(mysql: Mysql, { message, atUs }: Delivery<Raw>): RuleResult<Mysql> {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  if (peekPage(mysql.db.cache, message.page) === undefined) {
    fetchPage(next, message.page, null, effects);
    return [next, effects];
  }
  if (!hasLogSpace(mysql, 1)) return [mysql, []];
  const txn = mysql.nextLsn;
  const draft = { page: message.page, kind: 'commit', txn, delta: { kind: 'touch' } } as const;
  const after = applyMtr(mysql.db, stamp(next, [draft]));
  // It is called by its LSN, so no transaction that begins later may be.
  next.db = databaseWith(after, { nextTxn: Math.max(after.nextTxn, txn + 1) });
  commitSoon(next, { lsn: txn, txn, session: null, sinceUs: atUs, result: null }, atUs, effects);
  flushSoon(next, effects);
  return [next, effects];
}

/** Arranges for old versions to be thrown away, one mini-transaction at a time. */
export function purgeSoon(mysql: Mutable<Mysql>, effects: Effect[]): void {
  if (mysql.purging) return;
  mysql.purging = true;
  effects.push(arm('purge', PURGE_PAUSE_US, signal('PURGE')));
}

/** One step of purge: undo that no read view needs. It writes redo and dirties pages like any change. */
export function purge(mysql: Mysql): RuleResult<Mysql> {
  const oldest = Math.min(oldestReadPoint(mysql.db) ?? mysql.committed, mysql.committed);
  const step = purgeStep(mysql.db, oldest, mysql.committed);
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  next.purging = false;
  if (step.kind === 'idle') {
    next.db = step.db;
    return [next, effects];
  }
  if (step.kind === 'miss') {
    next.db = step.db;
    fetchPage(next, step.page, null, effects);
    return [next, effects];
  }
  purgeSoon(next, effects);
  if (!hasLogSpace(mysql, step.drafts.length)) return [next, effects];
  next.db = applyMtr(step.db, stamp(next, step.drafts));
  flushSoon(next, effects);
  wake(next, effects);
  return [next, effects];
}
