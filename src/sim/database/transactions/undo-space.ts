import type { Database, FullUndoPage } from '../database.ts';
import type { SessionId, TxnId } from '../ids.ts';
import { UNDO_PAGES_PER_GROUP, undoPageOf } from '../pages/layout.ts';
import { type Page, undoBodyOf } from '../pages/page.ts';
import { peekPage } from '../pages/page-cache.ts';
import { oldestUndoPage } from '../pages/undo-chain.ts';
import { type GetPage, type PageMiss, pageMiss } from '../reads/read-view.ts';
import { get } from '../sorted-map.ts';

export interface UndoSpace {
  readonly kind: 'room';
  readonly page: Page;
  /** The page is full, so its chain has to grow. */
  readonly needsOverflow: boolean;
}

export interface UndoSpaceFull {
  readonly kind: 'full';
}

export const UNDO_EXHAUSTED_ERROR =
  'This transaction changed too many rows and ran out of undo space: commit more often.';

/** How far undo may grow, in entries. It bounds memory: see "Undo" in `docs/model.md`. */
export const MAX_UNDO_ENTRIES = 1_000_000;

export const UNDO_LIMIT_ERROR =
  'The undo log has reached its size limit. End the oldest open transaction, on the writer or a replica, so that purge can free space.';

/** True if undo has grown and has no room for another overflow page. */
export const isAtUndoLimit = (db: Database): boolean => db.undoOverflow > 0 && !canUndoGrow(db);

const canUndoGrow = (db: Database): boolean => db.undoOverflow + db.undoEntries <= db.undoLimit;

/**
 * An undo page of the group with room for one more entry, starting from the one in use. If all are full, the one
 * in use grows.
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
    if (!isUndoPageFull(db, page)) return { kind: 'room', page, needsOverflow: false };
  }
  const inUse = canUndoGrow(db) ? getPage(start) : undefined;
  return inUse === undefined
    ? { kind: 'full' }
    : { kind: 'room', page: inUse, needsOverflow: true };
}

/** Whether purge can never empty an undo page of the group while these sessions wait. */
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

/** What purge has to empty next in this page's chain: its oldest page if that is full, otherwise nothing. */
export function undoPagesToPurge(db: Database, page: Page): readonly FullUndoPage[] {
  const { entries } = oldestUndoPage(undoBodyOf(page));
  if (entries.length < db.undoEntries) return [];
  return [{ page: page.no, txns: [...new Set(entries.map(({ txn }) => txn))] }];
}

/** Whether an undo page has room for no entry more. */
export const isUndoPageFull = (db: Database, page: Page): boolean =>
  undoBodyOf(page).entries.length >= db.undoEntries;
