import { runnableSessions } from '../../database/advance.ts';
import type { PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { forEachEntry, remove } from '../../database/sorted-map.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { noteEffect } from '../notes.ts';
import { type MysqlInstance, oldestUnflushedLsn } from './mysql.ts';
import { writeBlock } from './mysql-io.ts';
import { hasLogSpace, startGroupCommit } from './mysql-log.ts';

/** Above this share of the log in use, pages are written without a pause, as InnoDB does. */
const URGENT_LOG_USAGE_PERMILLE = 750;

/** Arranges the next look at dirty pages: in a while, or at once when somebody is held up by them. */
export function scheduleFlush(mysql: Mutable<MysqlInstance>, effects: Effect[]): void {
  if (mysql.flush !== null || mysql.dirty === null) return;
  const urgent = isFlushUrgent(mysql);
  if (mysql.isFlushScheduled && !urgent) return;
  mysql.isFlushScheduled = true;
  effects.push(arm('flush', urgent ? 0 : mysql.setup.flushEveryUs, signal('FLUSH')));
}

function isFlushUrgent({
  nextLsn,
  checkpoint,
  setup,
  stalledSessions,
  db,
}: MysqlInstance): boolean {
  if (stalledSessions.length > 0) return true;
  if ((nextLsn - checkpoint) * 1_000 > setup.logCapacity * URGENT_LOG_USAGE_PERMILLE) return true;
  return db.waiting.length > 0 && isWaitingForCacheSpace(db);
}

function isWaitingForCacheSpace({ sessions, waiting }: MysqlInstance['db']): boolean {
  let found = false;
  forEachEntry(sessions, (id, session) => {
    found ||= waiting.includes(id) && session.waiting?.wait.reason === 'cache-full';
  });
  return found;
}

/**
 * Dirty pages, the longest dirty first, are on their way: first all of them in one double-write, so that a
 * torn page can be mended, then each in its place. Their redo must be on the volumes before (WAL).
 */
export function startFlush(mysql: Mutable<MysqlInstance>, atUs: Micros, effects: Effect[]): void {
  mysql.isFlushScheduled = false;
  if (mysql.flush !== null) return;
  const pages = selectPagesToFlush(mysql);
  if (pages.length === 0) {
    // Nothing may go before its redo has.
    startGroupCommit(mysql, atUs, effects);
    if (mysql.dirty !== null) {
      mysql.isFlushScheduled = true;
      effects.push(arm('flush', FLUSH_RETRY_US, signal('FLUSH')));
    }
    return;
  }
  const urgent = isFlushUrgent(mysql);
  const oldestLsn = oldestUnflushedLsn(mysql);
  for (const { no } of pages) mysql.dirty = remove(mysql.dirty, no);
  mysql.flush = { pages, oldestLsn, remainingWrites: null };
  effects.push(noteEffect({ type: 'flush-begun', pages: pages.map(({ no }) => no), urgent }));
  writeBlock(mysql, { kind: 'double-write', pages }, atUs, effects);
}

const FLUSH_RETRY_US = 2_000;

function selectPagesToFlush({ dirty, db, loggedLsn, setup }: MysqlInstance): readonly Page[] {
  const candidates: { readonly page: Page; readonly dirtyLsn: number }[] = [];
  forEachEntry(dirty, (no: PageNo, dirtyLsn) => {
    const page = peekPage(db.cache, no);
    if (page !== undefined && page.lsn <= loggedLsn) candidates.push({ page, dirtyLsn });
  });
  return candidates
    .toSorted((a, b) => a.dirtyLsn - b.dirtyLsn)
    .slice(0, setup.flushBatchPages)
    .map(({ page }) => page);
}

/** The double-write is on all volumes: now each page may be written over the one that was there. */
export function writeFlushPages(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const { flush } = mysql;
  if (flush === null) return;
  mysql.flush = {
    pages: flush.pages,
    oldestLsn: flush.oldestLsn,
    remainingWrites: flush.pages.length,
  };
  for (const page of flush.pages) writeBlock(mysql, { kind: 'page', page }, atUs, effects);
}

/** One page is in its place. True when it was the last of its flush. */
export function completePageWrite(mysql: Mutable<MysqlInstance>): boolean {
  const { flush } = mysql;
  if (flush === null || flush.remainingWrites === null) return false;
  if (flush.remainingWrites > 1) {
    mysql.flush = {
      pages: flush.pages,
      oldestLsn: flush.oldestLsn,
      remainingWrites: flush.remainingWrites - 1,
    };
    return false;
  }
  mysql.flush = null;
  return true;
}

/** A fuzzy checkpoint: recovery may begin behind every change that is on its page by now. */
export function writeCheckpoint(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const lsn = Math.min(oldestUnflushedLsn(mysql) - 1, mysql.loggedLsn);
  if (lsn > mysql.checkpoint) writeBlock(mysql, { kind: 'checkpoint', lsn }, atUs, effects);
  else scheduleFlush(mysql, effects);
}

/** The checkpoint is on the volumes: log behind it is free, and pages behind it may be evicted. */
export function onCheckpointWritten(
  mysql: Mutable<MysqlInstance>,
  lsn: number,
  effects: Effect[],
): void {
  if (lsn > mysql.checkpoint) {
    mysql.checkpoint = lsn;
  }
  for (const session of runnableSessions(mysql.db, mysql.checkpoint))
    effects.push(scheduleSession(session));
  if (mysql.stalledSessions.length > 0 && hasLogSpace(mysql, 1)) {
    const records = mysql.nextLsn - 1 - mysql.checkpoint;
    effects.push(noteEffect({ type: 'log-free', records }));
    for (const session of mysql.stalledSessions) effects.push(scheduleSession(session));
    mysql.stalledSessions = [];
  }
  scheduleFlush(mysql, effects);
}
