import { InvariantError } from '../engine/assert.ts';
import type { Effect } from '../engine/effect.ts';
import { checkLoopLimit } from '../engine/stall.ts';
import type { Micros } from '../engine/time.ts';
import { scanForLookup } from './constraints/check-row.ts';
import { cloneDatabase, type Database, databaseWith, sessionOf, withSession } from './database.ts';
import type { Lsn, PageNo, SessionId } from './ids.ts';
import { usesMysqlSemantics } from './mysql-semantics.ts';
import { evictToFit, peekPage, touchPages } from './pages/page-cache.ts';
import type { GetPage } from './reads/read-view.ts';
import { rejectionOf } from './refusal.ts';
import { type ActiveStatement, type Session, type SessionWait, withWork } from './session.ts';
import { get, remove } from './sorted-map.ts';
import { runStartPhase } from './start-statement.ts';
import { isDurabilityWaitOver } from './transactions/durability-wait.ts';
import { runUndo, writeEndMark } from './transactions/end-transaction.ts';
import { forgetRequest } from './transactions/lock-ledger.ts';
import { armLockWaitTimeout, onLockWaitTimeout } from './transactions/lock-wait.ts';
import { usesInnodbLocking, wakeSession } from './transactions/locks.ts';
import {
  type StatementProgress,
  type StatementStep,
  waitStep,
} from './transactions/mini-transaction.ts';
import { failStatement } from './transactions/outcome.ts';
import { runRead } from './transactions/session-read.ts';
import { runInsert } from './writes/insert.ts';
import { runLockingScan } from './writes/lock-scan.ts';
import { runLockingRead } from './writes/locking-read.ts';
import { pickRowsToChange } from './writes/pick-rows.ts';
import { runUpdateOrDelete } from './writes/update-delete.ts';

/**
 * The point at which an instance reads. On a replica, `vdl` is the latest VDL received from the
 * writer.
 */
export interface ReadPoint {
  /**
   * Pages with an LSN at or below this one can be fetched from storage again, so they may be
   * evicted.
   */
  readonly vdl: Lsn;
  /**
   * The LSN for new read views; defaults to `vdl`. The MySQL baseline, which flushes its own pages,
   * reads at a higher LSN.
   */
  readonly readable?: Lsn;
  /** Simulated time, for NOW(). */
  readonly atUs?: number;
}

/**
 * Runs a session's statement until it finishes or needs something from the caller, such as a page
 * or LSNs. Call it again to resume the statement.
 *
 * The function is pure. Each change is one atomic mini-transaction, and the statement advances only
 * when that mini-transaction is applied.
 */
export function advanceStatement(
  start: Database,
  id: SessionId,
  readPoint: ReadPoint,
): StatementProgress {
  const wait = activeWait(start, id, readPoint.vdl);
  if (wait !== null && !hasWaitTimedOut(start, id, readPoint))
    return { kind: 'wait', db: start, reason: wait.reason, on: wait };
  const current = applyReadPoint(start, readPoint);
  let db =
    wait === null
      ? wakeSession(current, id)
      : onLockWaitTimeout(
          usesInnodbLocking(current, id) ? forgetRequest(current, id) : current,
          id,
          wait,
        );
  const used: PageNo[] = [];
  let needed: PageNo[] = [];
  const getPage: GetPage = (no) => {
    const page = peekPage(start.cache, no);
    if (page === undefined) return undefined;
    if (!used.includes(no)) used.push(no);
    needed.push(no);
    return page;
  };
  for (let steps = 0; ; steps++) {
    checkLoopLimit(steps, 'a statement');
    needed = [];
    const session = sessionOf(db, id);
    if (session.work === null) throw new InvariantError(`session ${id} is idle`);
    const step = tryPhase(db, session, session.work, getPage, readPoint.atUs ?? 0);
    if (step.kind !== 'continue') return finalizeProgress(step, id, used, needed);
    db = step.db;
  }
}

/**
 * Arms the lock wait timeout for a session that has started to wait for a row lock. A wait can time
 * out only if the waiting session or the lock holder is a console session, or if the waiting
 * session has set its own timeout.
 */
export function armLockWaitTimeoutIfEnabled(
  db: Database,
  id: SessionId,
  atUs: Micros,
  effects: Effect[],
): Database {
  const { waiting, lockWaitS } = sessionOf(db, id);
  if (waiting?.wait.reason !== 'row-lock') return db;
  const hasTimeout =
    lockWaitS !== null || usesMysqlSemantics(db, Math.max(id, waiting.wait.holder));
  return hasTimeout ? armLockWaitTimeout(db, id, atUs, effects) : db;
}

function applyReadPoint(db: Database, { vdl, readable = vdl }: ReadPoint): Database {
  if (vdl <= db.vdl && readable <= db.readable) return db;
  const next = cloneDatabase(db);
  next.vdl = Math.max(vdl, db.vdl);
  next.readable = Math.max(readable, db.readable);
  return next;
}

/**
 * Returns the session's unfinished wait, or null if the session can run. A wait for cache space
 * also returns null, so that it is retried on every call.
 */
function activeWait(db: Database, id: SessionId, vdl: Lsn): SessionWait | null {
  const { waiting } = sessionOf(db, id);
  if (waiting === null || waiting.over || waiting.wait.reason === 'cache-full') return null;
  return isDurabilityWaitOver(waiting.wait, vdl) ? null : waiting.wait;
}

const hasWaitTimedOut = (db: Database, id: SessionId, { atUs = 0 }: ReadPoint): boolean =>
  atUs >= (sessionOf(db, id).waiting?.untilUs ?? Number.POSITIVE_INFINITY);

const tryPhase: typeof runPhase = (db, session, work, getPage, atUs) => {
  try {
    return runPhase(db, session, work, getPage, atUs);
  } catch (error) {
    return failStatement(db, session, rejectionOf(error));
  }
};

function runPhase(
  db: Database,
  session: Session,
  work: ActiveStatement,
  getPage: GetPage,
  atUs: number,
): StatementStep {
  const { phase } = work;
  switch (phase.kind) {
    case 'start':
      return runStartPhase(db, session, work, getPage, atUs);
    case 'read':
      return runRead(db, session, phase, getPage);
    case 'insert':
      return runInsert(db, session, phase, getPage);
    case 'change':
      return runUpdateOrDelete(db, session, phase, getPage);
    case 'collect':
      return pickRowsToChange(db, session, phase, getPage);
    case 'lock':
      return runLockingRead(db, session, phase, getPage);
    case 'scan':
      return runLockingScan(db, session, phase, getPage);
    case 'lookup':
      return scanForLookup(db, session, phase, getPage);
    case 'commit':
      return writeEndMark(db, session, phase.nextPhase, 'committed', getPage);
    case 'undo':
      return runUndo(db, session, phase, getPage);
    case 'reply':
      return {
        kind: 'done',
        db: endStatement(db, session),
        result: phase.result,
        commit: work.commit,
      };
    case 'fail':
      return {
        kind: 'failed',
        db: endStatement(db, session),
        problem: phase.problem,
        ...(phase.code && { code: phase.code }),
        commit: work.commit,
      };
  }
}

const endStatement = (db: Database, session: Session): Database =>
  session.closing
    ? databaseWith(db, { sessions: remove(db.sessions, session.id) })
    : withSession(db, withWork(session, null));

/**
 * Marks the pages that the step accessed as recently used. On a cache miss, makes the session wait
 * if the missing page does not fit in the cache together with the other pages that the step needs.
 * Otherwise those pages would keep evicting each other.
 */
function finalizeProgress(
  progress: StatementProgress,
  id: SessionId,
  used: readonly PageNo[],
  needed: readonly PageNo[],
): StatementProgress {
  const cache = touchPages(progress.db.cache, used);
  const db = cloneDatabase(progress.db);
  db.cache = cache;
  if (progress.kind === 'miss' && evictToFit(cache, 1, db.vdl, needed) === null) {
    return waitStep(db, id, { reason: 'cache-full', pages: 1, keep: needed });
  }
  return progressWithDb(progress, db);
}

function progressWithDb(progress: StatementProgress, db: Database): StatementProgress {
  switch (progress.kind) {
    case 'mtr':
      return { kind: 'mtr', db, drafts: progress.drafts };
    case 'done':
      return { kind: 'done', db, result: progress.result, commit: progress.commit };
    default:
      return { ...progress, db };
  }
}

/**
 * Returns the sessions whose wait has ended, in the order in which they began waiting. The caller
 * should call `advanceStatement` for each.
 */
export function runnableSessions(db: Database, vdl: Lsn): readonly SessionId[] {
  if (db.waiting.length === 0) return db.waiting;
  return db.waiting.filter((id) => {
    const waiting = get(db.sessions, id)?.waiting ?? null;
    if (waiting === null || waiting.over || isDurabilityWaitOver(waiting.wait, vdl)) return true;
    const { wait } = waiting;
    return (
      wait.reason === 'cache-full' && evictToFit(db.cache, wait.pages, vdl, wait.keep) !== null
    );
  });
}
