import type { Database, FullUndoPage } from '../database.ts';
import type { SessionId, TxnId } from '../ids.ts';
import { UNDO_PAGES_PER_GROUP, undoPageOf } from '../pages/layout.ts';
import { type Page, undoBodyOf } from '../pages/page.ts';
import { peekPage } from '../pages/page-cache.ts';
import { oldestUndoPage } from '../pages/undo-chain.ts';
import { type GetPage, type PageMiss, pageMiss } from '../reads/read-view.ts';
import { get } from '../sorted-map.ts';

export interface UndoSpace {
  readonly kind: 'available';
  readonly page: Page;
  /** True if the page is full, so its chain must grow by one page. */
  readonly needsOverflow: boolean;
}

export interface UndoSpaceFull {
  readonly kind: 'full';
}

export const UNDO_EXHAUSTED_ERROR =
  'This transaction changed too many rows and ran out of undo space: commit more often.';

/**
 * The maximum number of entries in overflow undo pages. It bounds memory use; see "Undo" in
 * `docs/model.md`.
 */
export const MAX_UNDO_ENTRIES = 1_000_000;

export const UNDO_LIMIT_ERROR =
  'The undo log has reached its size limit. End the oldest open transaction, on the writer or a replica, so that purge can free space.';

/** True if undo has overflow pages and adding one more would exceed `undoLimit`. */
export const isAtUndoLimit = (db: Database): boolean => db.undoOverflow > 0 && !canUndoGrow(db);

const canUndoGrow = (db: Database): boolean => db.undoOverflow + db.undoEntries <= db.undoLimit;

/**
 * Finds an undo page of the group with space for one more entry, starting at the current page. If
 * all are full, returns the current page with `needsOverflow` set, or `full` if undo may not grow.
 */
export function findUndoSpace(
  db: Database,
  getPage: GetPage,
  group: number,
): UndoSpace | UndoSpaceFull | PageMiss {
  const start = get(db.undoPages, group) ?? undoPageOf(db.layout, group, 0);
  const offset = start - undoPageOf(db.layout, group, 0);
  for (let i = 0; i < UNDO_PAGES_PER_GROUP; i++) {
    const no = undoPageOf(db.layout, group, (offset + i) % UNDO_PAGES_PER_GROUP);
    const page = getPage(no);
    if (page === undefined) return pageMiss(no);
    if (!isUndoPageFull(db, page)) return { kind: 'available', page, needsOverflow: false };
  }
  const inUse = canUndoGrow(db) ? getPage(start) : undefined;
  return inUse === undefined
    ? { kind: 'full' }
    : { kind: 'available', page: inUse, needsOverflow: true };
}

/**
 * True if every undo page of the group holds an entry from one of these sessions' transactions.
 * Purge cannot free any of the pages while those sessions wait.
 */
export function isUndoPinnedBy(
  db: Database,
  group: number,
  sessions: readonly SessionId[],
): boolean {
  const txns = sessions.map((id) => get(db.sessions, id)?.txn?.id ?? null);
  for (let i = 0; i < UNDO_PAGES_PER_GROUP; i++) {
    const page = peekPage(db.cache, undoPageOf(db.layout, group, i));
    if (page === undefined || !hasEntryOfAny(page, txns)) return false;
  }
  return true;
}

const hasEntryOfAny = (page: Page, txns: readonly (TxnId | null)[]): boolean =>
  undoBodyOf(page).entries.some(({ txn }) => txns.includes(txn));

/**
 * Returns the oldest page of the undo chain as a purge candidate if that page is full, and
 * otherwise an empty list.
 */
export function undoPagesToPurge(db: Database, page: Page): readonly FullUndoPage[] {
  const { entries } = oldestUndoPage(undoBodyOf(page));
  if (entries.length < db.undoEntries) return [];
  return [{ page: page.no, txns: [...new Set(entries.map(({ txn }) => txn))] }];
}

export const isUndoPageFull = (db: Database, page: Page): boolean =>
  undoBodyOf(page).entries.length >= db.undoEntries;
