import { listTables } from './constraints/requirements.ts';
import {
  type Database,
  DEFAULT_ISOLATION,
  databaseWith,
  newTransaction,
  openSession,
  sessionOf,
} from './database.ts';
import type { PageNo, SessionId, TxnId } from './ids.ts';
import { UNDO_PAGES_PER_GROUP, undoPageOf, type VolumeLayout } from './pages/layout.ts';
import { catalogBodyOf, type Page, type UndoEntry, undoBodyOf } from './pages/page.ts';
import { overflowEntryCount, undoChainPages } from './pages/undo-chain.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY, withActiveTxn } from './reads/commit-history.ts';
import { transactionWith, withTransaction } from './session.ts';
import type { Table } from './statements/table.ts';
import { closeAfterRollback } from './transactions/close-session.ts';
import { acquireRowLock } from './transactions/locks.ts';
import { undoPagesToPurge } from './transactions/undo-space.ts';

/**
 * Returns the undo pages that recovery must read: those of every group that the catalog lists as in
 * use.
 */
export function listUndoPages(layout: VolumeLayout, catalog: Page): readonly PageNo[] {
  const groups = catalogBodyOf(catalog).openGroups;
  const pages: PageNo[] = [];
  for (let group = 0; group < groups; group++) {
    for (let i = 0; i < UNDO_PAGES_PER_GROUP; i++) pages.push(undoPageOf(layout, group, i));
  }
  return pages;
}

/**
 * Finds the transactions that a crash interrupted: those with a first undo entry but no end mark at
 * the recovered VDL (SIGMOD'17 §4.3). Each one reacquires its row locks and gets a rollback session
 * with a negative ID. The caller runs these sessions with `advanceStatement`, concurrently with
 * user sessions.
 *
 * `catalog` and `undoPages` (see `listUndoPages`) must have been read at the VDL.
 */
export function recoverOpenTransactions(
  start: Database,
  catalog: Page,
  undoPages: readonly Page[],
): { readonly db: Database; readonly sessions: readonly SessionId[] } {
  const full = undoPages.flatMap((page) => undoPagesToPurge(start, page));
  let db = databaseWith(start, {
    fullUndo: [...start.fullUndo, ...full],
    undoOverflow: undoPages.reduce((sum, page) => sum + overflowEntryCount(undoBodyOf(page)), 0),
    dropped: catalogBodyOf(catalog).dropped ?? [],
  });
  const tables = listTables(catalogBodyOf(catalog));
  const sessions: SessionId[] = [];
  for (const [txn, entries] of findUnfinishedTxns(undoPages)) {
    const id = -(sessions.length + 1);
    sessions.push(id);
    db = addRollbackSession(db, id, txn, entries, tables);
  }
  return { db, sessions };
}

interface LocatedUndoEntry {
  readonly page: PageNo;
  readonly slot: number;
  readonly entry: UndoEntry;
}

/** Returns the undo entries of each unfinished transaction, ordered by transaction ID. */
function findUnfinishedTxns(
  undoPages: readonly Page[],
): readonly (readonly [TxnId, readonly LocatedUndoEntry[]])[] {
  const open = new Set(undoPages.flatMap(openTxnsOnPage));
  const found = new Map<TxnId, LocatedUndoEntry[]>();
  for (const page of undoPages) {
    for (const { entries, firstSlot } of undoChainPages(undoBodyOf(page))) {
      for (const [index, entry] of entries.entries()) {
        if (!open.has(entry.txn)) continue;
        const located = found.get(entry.txn) ?? [];
        located.push({ page: page.no, slot: firstSlot + index, entry });
        found.set(entry.txn, located);
      }
    }
  }
  return [...found].sort(([a], [b]) => a - b);
}

/**
 * Returns the open transactions whose home page (the undo page of their first change) is `page`. A
 * transaction is open if that page has an entry for it but no end mark. If the page has neither,
 * the transaction ended and was purged.
 */
function openTxnsOnPage(page: Page): readonly TxnId[] {
  const chain = undoChainPages(undoBodyOf(page));
  const ended = new Set(chain.flatMap(({ ends }) => ends.map(({ txn }) => txn)));
  return chain
    .flatMap(({ entries }) => entries)
    .filter(({ txn, home }) => home === page.no && !ended.has(txn))
    .map(({ txn }) => txn);
}

function addRollbackSession(
  start: Database,
  id: SessionId,
  txn: TxnId,
  located: readonly LocatedUndoEntry[],
  tables: readonly Table[],
): Database {
  const sorted = located.toSorted((a, b) => a.entry.nth - b.entry.nth);
  const last = sorted.at(-1) ?? null;
  const transaction = transactionWith(newTransaction(start.nextAge, true, DEFAULT_ISOLATION), {
    id: txn,
    home: last?.entry.home ?? null,
    changes: sorted.length,
    last: last && { page: last.page, slot: last.slot },
  });
  let db = openSession(databaseWith(start, { nextAge: start.nextAge + 1 }), id);
  const session = withTransaction(sessionOf(db, id), transaction);
  db = closeAfterRollback(
    db,
    session,
    'A transaction that was open during the crash was rolled back.',
  );
  for (const { entry } of sorted) {
    const table = tables.find(({ root }) => root === entry.root);
    if (table !== undefined) db = acquireRowLock(db, sessionOf(db, id), table, entry.key);
  }
  return databaseWith(db, { history: withActiveTxn(db.history, txn) });
}

/**
 * Builds the commit history needed to read a snapshot of pages. It marks the unfinished
 * transactions as active, so that reads use undo to hide their changes. `undoPages` are the pages
 * listed by `listUndoPages`.
 */
export const commitHistoryFromUndo = (undoPages: readonly Page[]): CommitHistory =>
  findUnfinishedTxns(undoPages).reduce(
    (history, [txn]) => withActiveTxn(history, txn),
    EMPTY_COMMIT_HISTORY,
  );
