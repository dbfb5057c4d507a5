import { InvariantError } from '../engine/assert.ts';
import type { Mutable } from '../engine/mutable.ts';
import { cloneDatabase, type Database, databaseWith, sessionOf, withSession } from './database.ts';
import type { Lsn, SessionId } from './ids.ts';
import { applyDelta, type RecordWithLsn } from './pages/delta.ts';
import { CATALOG_PAGE, groupOf } from './pages/layout.ts';
import { type Page, undoBodyOf } from './pages/page.ts';
import { evictToFit, peekPage, putPage } from './pages/page-cache.ts';
import { overflowEntryCount } from './pages/undo-chain.ts';
import { updateCommitHistory } from './reads/commit-history.ts';
import { withWork } from './session.ts';
import { endWaits, releaseLocks } from './transactions/locks.ts';
import { isUndoPageFull, undoPagesToPurge } from './transactions/undo-space.ts';
import { onDropOrTruncate } from './writes/after-drop.ts';
import { onPagesFreed } from './writes/page-allocator.ts';

/**
 * Applies a mini-transaction to the cached pages after its records have been assigned LSNs.
 *
 * The record that ends a transaction also releases its locks. This is safe before the record is
 * durable, because the next lock holder commits at a higher LSN.
 */
export function applyMtr(start: Database, records: readonly RecordWithLsn[]): Database {
  let db = cloneDatabase(start);
  for (const record of records) db = applyRecord(db, record, start.issuing);
  db.issuing = null;
  return db;
}

function applyRecord(
  db: Mutable<Database>,
  record: RecordWithLsn,
  issuing: SessionId | null,
): Mutable<Database> {
  const { page: no, lsn, delta, kind, txn } = record;
  const before = peekPage(db.cache, no);
  if (before === undefined && !delta.kind.startsWith('format')) {
    throw new InvariantError(`page ${no} is changed but not in the cache`);
  }
  const page = applyDelta(before, no, lsn, delta);
  db.history = updateCommitHistory(db.history, record);
  db.cache = putPage(db.cache, page);
  let next = db;
  if (delta.kind === 'append-undo') trackUndoAppend(db, page, delta.newPage === true);
  else if (delta.kind === 'reset-undo') next = onUndoPageEmptied(next, before ?? page, page);
  else if (delta.kind === 'free-pages') next = onPagesFreed(next, page);
  else if (no === CATALOG_PAGE) next = onDropOrTruncate(next, delta);
  if (kind === 'commit' && issuing !== null) next = recordCommit(next, issuing, { txn, lsn });
  if (delta.kind === 'end' && issuing !== null) next = releaseLocks(next, issuing);
  return next;
}

/**
 * Accounts for a new overflow page, and queues an undo chain for purge when its first page fills
 * up.
 */
function trackUndoAppend(db: Mutable<Database>, undo: Page, hasGrown: boolean): void {
  if (hasGrown) db.undoOverflow += db.undoEntries;
  if (isUndoPageFull(db, undo) && overflowEntryCount(undoBodyOf(undo)) === 0)
    db.fullUndo = [...db.fullUndo, ...undoPagesToPurge(db, undo)];
}

function recordCommit(
  db: Database,
  id: SessionId,
  commit: { readonly txn: number; readonly lsn: Lsn },
): Database {
  const session = sessionOf(db, id);
  if (session.work === null) return db;
  const { statement, phase, savepoint } = session.work;
  return withSession(db, withWork(session, { statement, phase, savepoint, commit }));
}

/**
 * Updates the purge queue after an undo page is emptied, and wakes the sessions that are waiting
 * for undo space in its group.
 */
function onUndoPageEmptied(db: Database, before: Page, undo: Page): Database {
  const freed = overflowEntryCount(undoBodyOf(before)) - overflowEntryCount(undoBodyOf(undo));
  const { no } = undo;
  const group = groupOf(db.layout, no);
  const next = databaseWith(db, {
    fullUndo: [...db.fullUndo.filter(({ page }) => page !== no), ...undoPagesToPurge(db, undo)],
    undoOverflow: db.undoOverflow - freed,
  });
  return endWaits(next, (wait) => wait?.reason === 'undo-full' && wait.group === group);
}

/**
 * Adds a page read from storage to the cache, evicting the least recently used pages whose LSN is
 * at or below the VDL. If no page can be evicted, the page is not added and the requesting session
 * waits. An already cached page is not replaced.
 *
 * `page` must be the latest version. For an uncached page, a read at the VDL guarantees that.
 */
export function admitToCache(db: Database, page: Page, vdl: Lsn): Database {
  const current = vdl > db.vdl ? databaseWith(db, { vdl }) : db;
  if (peekPage(db.cache, page.no) !== undefined) return current;
  const cache = evictToFit(current.cache, 1, vdl, []);
  return cache === null ? current : databaseWith(current, { cache: putPage(cache, page) });
}
