import type { Lsn, PageNo, Row, TxnId, UndoPointer } from '../ids.ts';
import { type Page, type UndoEntry, undoBodyOf } from '../pages/page.ts';
import { undoEntryAt } from '../pages/undo-chain.ts';
import { type CommitHistory, commitLsnOf } from './commit-history.ts';

/** Finds a page in an instance's cache. */
export type GetPage = (no: PageNo) => Page | undefined;

/** A page that has to be fetched from storage before the work can go on. */
export interface PageMiss {
  readonly kind: 'miss';
  readonly page: PageNo;
}

/** The page that reading cannot go on without. */
export const pageMiss = (page: PageNo): PageMiss => ({ kind: 'miss', page });

/** The tree, or an undo chain, is not as it must be: only a broken log can do that. */
export interface PageCorruption {
  readonly kind: 'damage';
  readonly problem: string;
}

/** What contradicts itself. */
export const pageCorruption = (problem: string): PageCorruption => ({ kind: 'damage', problem });

/**
 * What one reader may see: rows committed at or below `lsn` (a VDL), and its own transaction's. The
 * history is the instance's current one, so transactions begun after the view are known to it.
 */
export interface ReadView {
  readonly lsn: Lsn;
  readonly ownTxn: TxnId | null;
  readonly history: CommitHistory;
}

/** Whether a reader may see what this transaction wrote. */
export function isTxnVisible(view: ReadView, txn: TxnId): boolean {
  if (txn === view.ownTxn) return true;
  const outcome = commitLsnOf(view.history, txn);
  return outcome === undefined || (outcome !== null && outcome <= view.lsn);
}

/**
 * The newest version of a row that the view may see, found by following undo (SIGMOD'18 §3.1); null
 * when there was none, or it was deleted.
 */
export function visibleVersion(
  view: ReadView,
  row: Row,
  getPage: GetPage,
): Row | null | PageMiss | PageCorruption {
  let version: Row | null = row;
  let followed: Set<UndoEntry> | undefined;
  while (version !== null && !isTxnVisible(view, version.txn)) {
    if (version.undo === null) return null;
    const pointer: UndoPointer = version.undo;
    const page = getPage(pointer.page);
    if (page === undefined) return pageMiss(pointer.page);
    const entry: UndoEntry | undefined = undoEntryAt(undoBodyOf(page), pointer.slot);
    if (entry === undefined || entry.key !== row.key) {
      return pageCorruption(
        `The old version of row ${row.key} has been purged: run the statement again to read a newer snapshot.`,
      );
    }
    followed ??= new Set();
    if (followed.has(entry))
      return pageCorruption(`The undo records of row ${row.key} form a cycle.`);
    followed.add(entry);
    version = entry.before;
  }
  return unlessDeleted(version);
}

const unlessDeleted = (row: Row | null): Row | null => (row?.deleted ? null : row);
