import type { Database, FullUndo } from '../database.ts';
import type { SessionId, TxnId } from '../ids.ts';
import { UNDO_PAGES, undoPageOf } from '../pages/layout.ts';
import { type Page, undoOf } from '../pages/page.ts';
import { cached } from '../pages/page-cache.ts';
import { oldestPage } from '../pages/undo-chain.ts';
import { type GetPage, type Miss, miss } from '../reads/read-view.ts';
import { get } from '../sorted-map.ts';

export interface UndoSpace {
  readonly kind: 'room';
  readonly page: Page;
  /** The page is full, so its chain has to grow. */
  readonly grows: boolean;
}

export interface UndoFull {
  readonly kind: 'full';
}

export const UNDO_EXHAUSTED =
  'This transaction changed too many rows and ran out of undo space: commit more often.';

/** How far undo may grow, in entries. It bounds memory: see "Undo" in `docs/model.md`. */
export const UNDO_LIMIT = 1_000_000;

export const UNDO_LIMIT_REACHED =
  'The undo log has reached its size limit. End the oldest open transaction, on the writer or a replica, so that purge can free space.';

/** True if undo has grown and has no room for another overflow page. */
export const isAtUndoLimit = (db: Database): boolean => db.undoOverflow > 0 && !mayGrow(db);

const mayGrow = (db: Database): boolean => db.undoOverflow + db.undoEntries <= db.undoLimit;

/**
 * An undo page of the group with room for one more entry, starting from the one in use. If all are full, the one
 * in use grows.
 */
export function findUndoSpace(
  db: Database,
  getPage: GetPage,
  group: number,
): UndoSpace | UndoFull | Miss {
  const start = get(db.undoPages, group) ?? undoPageOf(db.layout, group, 0);
  const offset = start - undoPageOf(db.layout, group, 0);
  for (let i = 0; i < UNDO_PAGES; i++) {
    const no = undoPageOf(db.layout, group, (offset + i) % UNDO_PAGES);
    const page = getPage(no);
    if (page === undefined) return miss(no);
    if (!isFullUndo(db, page)) return { kind: 'room', page, grows: false };
  }
  const inUse = mayGrow(db) ? getPage(start) : undefined;
  return inUse === undefined ? { kind: 'full' } : { kind: 'room', page: inUse, grows: true };
}

/** Whether purge can never empty an undo page of the group while these sessions wait. */
export function pinnedBy(db: Database, group: number, sessions: readonly SessionId[]): boolean {
  const txns = sessions.map((id) => get(db.sessions, id)?.txn?.id ?? null);
  for (let i = 0; i < UNDO_PAGES; i++) {
    const page = cached(db.cache, undoPageOf(db.layout, group, i));
    if (page === undefined || !holdsAny(page, txns)) return false;
  }
  return true;
}

const holdsAny = (page: Page, txns: readonly (TxnId | null)[]): boolean =>
  undoOf(page).entries.some(({ txn }) => txns.includes(txn));

/** What purge has to empty next in this page's chain: its oldest page if that is full, otherwise nothing. */
export function purgeWork(db: Database, page: Page): readonly FullUndo[] {
  const { entries } = oldestPage(undoOf(page));
  if (entries.length < db.undoEntries) return [];
  return [{ page: page.no, txns: [...new Set(entries.map(({ txn }) => txn))] }];
}

/** Whether an undo page has room for no entry more. */
export const isFullUndo = (db: Database, page: Page): boolean =>
  undoOf(page).entries.length >= db.undoEntries;
