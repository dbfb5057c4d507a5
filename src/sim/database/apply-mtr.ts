import { InvariantError } from '../engine/assert.ts';
import { Lazy } from '../engine/lazy.ts';
import type { Mutable } from '../engine/mutable.ts';
import { cloneDatabase, type Database, databaseWith, sessionOf, withSession } from './database.ts';
import type { Lsn, SessionId } from './ids.ts';
import { applyDelta, type RecordWithLsn } from './pages/delta.ts';
import { CATALOG_PAGE, groupOf } from './pages/layout.ts';
import { type Page, undoBodyOf } from './pages/page.ts';
import { evictToFit, peekPage, putPage } from './pages/page-cache.ts';
import { overflowEntryCount } from './pages/undo-chain.ts';
import { updateCommitHistory } from './reads/commit-history.ts';
import { sessionWith } from './session.ts';
import { releaseLocks } from './transactions/locks.ts';
import { isUndoPageFull, undoPagesToPurge } from './transactions/undo-space.ts';

/** What follows from changes of the catalogue and of free space: the built-in workload makes none. */
export const lazyCatalogEffects = new Lazy<
  typeof import('./writes/after-drop.ts') &
    Pick<typeof import('./writes/page-allocator.ts'), 'onPagesFreed'>
>();

/**
 * Applies a mini-transaction whose records now have LSNs to the pages in the cache. With the record that
 * ends a transaction its locks go: whoever takes them commits at a higher LSN, so never earlier.
 */
export function applyMtr(start: Database, records: readonly RecordWithLsn[]): Database {
  let db = start;
  for (const record of records) db = applyRecord(db, record, start.issuing);
  const next = cloneDatabase(db);
  next.issuing = null;
  return next;
}

function applyRecord(db: Database, record: RecordWithLsn, issuing: SessionId | null): Database {
  const { page: no, lsn, delta, kind, txn } = record;
  const before = peekPage(db.cache, no);
  if (before === undefined && !delta.kind.startsWith('format')) {
    throw new InvariantError(`page ${no} is changed but not in the cache`);
  }
  const page = applyDelta(before, no, lsn, delta);
  const updated = cloneDatabase(db);
  updated.history = updateCommitHistory(db.history, record);
  updated.cache = putPage(db.cache, page);
  let next: Database = updated;
  if (delta.kind === 'append-undo') trackUndoAppend(updated, page, delta.newPage === true);
  else if (delta.kind === 'reset-undo') next = onUndoPageEmptied(next, before ?? page, page);
  else if (delta.kind === 'free-pages') next = lazyCatalogEffects.module.onPagesFreed(next, page);
  else if (no === CATALOG_PAGE) next = lazyCatalogEffects.module.onDropOrTruncate(next, delta);
  if (kind === 'commit' && issuing !== null) next = recordCommit(next, issuing, { txn, lsn });
  if (delta.kind === 'end' && issuing !== null) next = releaseLocks(next, issuing);
  return next;
}

/** Counts a new overflow page, and puts a chain on purge's list when its only page has filled up. */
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
  return withSession(db, sessionWith(session, { work: { statement, phase, savepoint, commit } }));
}

/** Forgets a full undo page that has been emptied, and wakes those who wait for room in its group. */
function onUndoPageEmptied(db: Database, before: Page, undo: Page): Database {
  const freed = overflowEntryCount(undoBodyOf(before)) - overflowEntryCount(undoBodyOf(undo));
  const { no } = undo;
  const group = groupOf(db.layout, no);
  let next: Database = databaseWith(db, {
    fullUndo: [...db.fullUndo.filter(({ page }) => page !== no), ...undoPagesToPurge(db, undo)],
    undoOverflow: db.undoOverflow - freed,
  });
  for (const id of db.waiting) {
    const session = sessionOf(next, id);
    const { waiting } = session;
    if (waiting?.wait.reason !== 'undo-full' || waiting.wait.group !== group) continue;
    next = withSession(next, sessionWith(session, { waiting: { ...waiting, over: true } }));
  }
  return next;
}

/**
 * Takes a page read from storage into the cache, giving up the least recently used pages whose LSN is at
 * or below the VDL. Without such a page nothing changes, and the session that asked will wait. The image
 * must be the page's newest: that is what "as of the VDL" gives for a page that is not cached (a cached
 * page is kept as it is).
 */
export function admitToCache(db: Database, page: Page, vdl: Lsn): Database {
  const current = vdl > db.vdl ? databaseWith(db, { vdl }) : db;
  if (peekPage(db.cache, page.no) !== undefined) return current;
  const cache = evictToFit(current.cache, 1, vdl, []);
  return cache === null ? current : databaseWith(current, { cache: putPage(cache, page) });
}
