import type { PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { forEachEntry, get, remove } from '../../database/sorted-map.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { noteEffect } from '../notes.ts';
import { type MysqlInstance, oldestUnflushedLsn, wakeSessions } from './mysql.ts';
import { writeBlock } from './mysql-io.ts';
import { hasLogSpace, markDirty, startGroupCommit } from './mysql-log.ts';

/** When redo log usage exceeds this share, dirty pages are flushed continuously, as in InnoDB. */
const URGENT_LOG_USAGE_PERMILLE = 750;

/**
 * Schedules the next flush of dirty pages. The flush starts immediately if sessions are blocked on
 * it or the log is nearly full, and after `flushEveryUs` otherwise.
 */
export function scheduleFlush(mysql: Mutable<MysqlInstance>, effects: Effect[]): void {
  if (isFlushing(mysql) || mysql.dirty === null) return;
  const urgent = isFlushUrgent(mysql);
  if (mysql.isFlushScheduled && !urgent) return;
  mysql.isFlushScheduled = true;
  effects.push(arm('flush', urgent ? 0 : mysql.config.flushEveryUs, signal('FLUSH')));
}

/** A gradual flush lasts until its checkpoint is written, which then schedules the next one. */
const isFlushing = ({ flush, versions, checkpoint }: MysqlInstance): boolean =>
  flush !== null || (versions.at(0)?.firstLsn ?? 0) > checkpoint + 1;

function isFlushUrgent({
  nextLsn,
  checkpoint,
  config,
  stalledSessions,
  db,
}: MysqlInstance): boolean {
  if (stalledSessions.length > 0) return true;
  if ((nextLsn - checkpoint) * 1_000 > config.logCapacity * URGENT_LOG_USAGE_PERMILLE) return true;
  return db.waiting.some((id) => get(db.sessions, id)?.waiting?.wait.reason === 'cache-full');
}

/**
 * Starts flushing a batch of dirty pages, oldest first. The batch is written to the double-write
 * buffer, so that a torn page can be repaired, and then each page is written in place. A page is
 * eligible only once its redo is durable (the write-ahead logging rule).
 */
export function startFlush(mysql: Mutable<MysqlInstance>, atUs: Micros, effects: Effect[]): void {
  mysql.isFlushScheduled = false;
  if (isFlushing(mysql)) return;
  const oldestLsn = oldestUnflushedLsn(mysql);
  const pages = mysql.config.flushesGradually
    ? takeOldestVersions(mysql)
    : selectPagesToFlush(mysql);
  if (pages.length === 0) {
    // A page cannot be flushed before its redo is durable, so write the log buffer and retry later.
    startGroupCommit(mysql, atUs, effects);
    if (mysql.dirty !== null) {
      mysql.isFlushScheduled = true;
      effects.push(arm('flush', FLUSH_RETRY_US, signal('FLUSH')));
    }
    return;
  }
  const urgent = isFlushUrgent(mysql);
  for (const { no } of pages) mysql.dirty = remove(mysql.dirty, no);
  for (const { page, firstLsn } of mysql.versions.slice(0)) markDirty(mysql, page.no, firstLsn);
  mysql.flush = { pages, oldestLsn, remainingWrites: null };
  effects.push(noteEffect({ type: 'flush-begun', pages: pages.map(({ no }) => no), urgent }));
  writeBlock(mysql, { kind: 'double-write', pages }, atUs, effects);
}

const FLUSH_RETRY_US = 2_000;

/**
 * Takes the pages as they were after the oldest changes, up to half of the log's capacity (protocol
 * choice). A simulated page stands for thousands of real ones, and one flush writes only the oldest
 * of those. Writing its latest version would empty a log of any size with a few writes.
 */
function takeOldestVersions(mysql: Mutable<MysqlInstance>): readonly Page[] {
  const { versions, checkpoint, loggedLsn, config } = mysql;
  const maxLsn = checkpoint + config.logCapacity / 2;
  const pages = new Map<PageNo, Page>();
  let count = 0;
  for (const { page } of versions.slice(0)) {
    const isBatchFull = pages.size === config.flushBatchPages && !pages.has(page.no);
    // The oldest version is taken even if it alone is more than half of a tiny log.
    if (page.lsn > loggedLsn || isBatchFull || (count > 0 && page.lsn > maxLsn)) break;
    pages.set(page.no, page);
    count++;
  }
  mysql.versions = versions.drop(count);
  return [...pages.values()];
}

function selectPagesToFlush({ dirty, db, loggedLsn, config }: MysqlInstance): readonly Page[] {
  const candidates: { readonly page: Page; readonly dirtyLsn: number }[] = [];
  forEachEntry(dirty, (no: PageNo, dirtyLsn) => {
    const page = peekPage(db.cache, no);
    if (page !== undefined && page.lsn <= loggedLsn) candidates.push({ page, dirtyLsn });
  });
  return candidates
    .toSorted((a, b) => a.dirtyLsn - b.dirtyLsn)
    .slice(0, config.flushBatchPages)
    .map(({ page }) => page);
}

/**
 * Continues a flush whose double-write is on all volumes. Recovery rolls back a prepared group by
 * leaving it out of the replay, so its pages must wait for its binlog (protocol choice). They seldom
 * do, because the binlog's write starts before their double-write.
 */
export function continueFlush(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const { flush, group, committedLsn } = mysql;
  if (group?.isPrepare && flush?.pages.some(({ lsn }) => lsn > committedLsn))
    mysql.flush = { ...flush, awaitsBinlog: true };
  else writeFlushPages(mysql, atUs, effects);
}

/** Writes each page of the current flush in place. */
export function writeFlushPages(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const { flush } = mysql;
  if (flush === null) return;
  const { pages, oldestLsn } = flush;
  mysql.flush = { pages, oldestLsn, remainingWrites: pages.length };
  for (const page of pages) writeBlock(mysql, { kind: 'page', page }, atUs, effects);
}

/**
 * Records that one in-place page write has completed. Returns true if it was the last write of the
 * flush.
 */
export function completePageWrite(mysql: Mutable<MysqlInstance>): boolean {
  const { flush } = mysql;
  if (flush === null || flush.remainingWrites === null) return false;
  const remainingWrites = flush.remainingWrites - 1;
  mysql.flush =
    remainingWrites > 0
      ? { pages: flush.pages, oldestLsn: flush.oldestLsn, remainingWrites }
      : null;
  return mysql.flush === null;
}

/**
 * Writes a fuzzy checkpoint at the highest LSN up to which every change has been flushed. If the
 * checkpoint would not advance, schedules another flush instead.
 */
export function writeCheckpoint(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const lsn = Math.min(oldestUnflushedLsn(mysql) - 1, mysql.loggedLsn);
  if (lsn > mysql.checkpoint) writeBlock(mysql, { kind: 'checkpoint', lsn }, atUs, effects);
  else scheduleFlush(mysql, effects);
}

/**
 * Advances the checkpoint once it is durable. This frees log space and makes flushed pages
 * evictable, so the sessions waiting for either are resumed.
 */
export function onCheckpointWritten(
  mysql: Mutable<MysqlInstance>,
  lsn: number,
  effects: Effect[],
): void {
  if (lsn > mysql.checkpoint) {
    mysql.checkpoint = lsn;
  }
  wakeSessions(mysql, effects);
  if (mysql.stalledSessions.length > 0 && hasLogSpace(mysql, 1)) {
    const records = mysql.nextLsn - 1 - mysql.checkpoint;
    effects.push(noteEffect({ type: 'log-free', records }));
    for (const session of mysql.stalledSessions) effects.push(scheduleSession(session));
    mysql.stalledSessions = [];
  }
  scheduleFlush(mysql, effects);
}
