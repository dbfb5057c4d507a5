import type { Lsn, PageNo, Row, TxnId, UndoPointer } from '../ids.ts';
import { type Page, type UndoEntry, undoBodyOf } from '../pages/page.ts';
import { undoEntryAt } from '../pages/undo-chain.ts';
import { showKey } from '../statements/stored-types.ts';
import { type CommitHistory, commitLsnOf } from './commit-history.ts';

/** Looks up a page in an instance's buffer cache. Returns undefined on a miss. */
export type GetPage = (no: PageNo) => Page | undefined;

/** A cache miss: the page must be fetched from storage before the statement can continue. */
export interface PageMiss {
  readonly kind: 'miss';
  readonly page: PageNo;
}

export const pageMiss = (page: PageNo): PageMiss => ({ kind: 'miss', page });

/** An inconsistency in a B+tree or an undo chain. Only a damaged redo log can cause one. */
export interface PageCorruption {
  readonly kind: 'corruption';
  readonly problem: string;
}

export const pageCorruption = (problem: string): PageCorruption => ({
  kind: 'corruption',
  problem,
});

/**
 * An MVCC snapshot. It includes the rows committed at or below `lsn` (a VDL) and the writes of
 * `ownTxn`. `history` is the instance's current commit history, so it also covers transactions that
 * started after the snapshot.
 */
export interface ReadView {
  readonly lsn: Lsn;
  readonly ownTxn: TxnId | null;
  readonly history: CommitHistory;
  /** True if the reader is in an explicit transaction. See `Table.definedBy`. */
  readonly isInTransaction?: boolean;
}

export function isTxnVisible(view: ReadView, txn: TxnId): boolean {
  if (txn === view.ownTxn) return true;
  const outcome = commitLsnOf(view.history, txn);
  return outcome === undefined || (outcome !== null && outcome <= view.lsn);
}

/**
 * Follows the undo records to the newest version of the row that is visible in the read view
 * (SIGMOD'18 §3.1). Returns null if the row did not exist or was deleted as of that view.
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
        `The old version of row ${showKey(row.key, row.values)} has been purged: run the statement again to read a newer snapshot.`,
      );
    }
    followed ??= new Set();
    if (followed.has(entry))
      return pageCorruption(
        `The undo records of row ${showKey(row.key, row.values)} form a cycle.`,
      );
    followed.add(entry);
    version = entry.before;
  }
  return unlessDeleted(version);
}

const unlessDeleted = (row: Row | null): Row | null => (row?.deleted ? null : row);
