import { type Database, databaseWith, type FullUndoPage } from './database.ts';
import { isSameUndoPointer, type Lsn, type PageNo, type TxnId } from './ids.ts';
import { type DraftRecord, systemDraft } from './pages/delta.ts';
import { type UndoEntry, undoBodyOf } from './pages/page.ts';
import { peekPage } from './pages/page-cache.ts';
import { oldestUndoPage } from './pages/undo-chain.ts';
import { commitLsnOf, pruneCommitHistory } from './reads/commit-history.ts';
import { descendToLeaf, findRowInLeaf } from './reads/tree.ts';
import { forEachEntry } from './sorted-map.ts';
import { rememberRow } from './statements/stored-types.ts';
import { reclaimDroppedTree } from './writes/reclaim.ts';

export type PurgeProgress =
  /** The caller must either assign LSNs and call `applyMtr`, or discard `db` and retry later. */
  | { readonly kind: 'mtr'; readonly db: Database; readonly drafts: readonly DraftRecord[] }
  | { readonly kind: 'miss'; readonly db: Database; readonly page: PageNo }
  | { readonly kind: 'idle'; readonly db: Database };

/**
 * Runs one purge step, which produces at most one mini-transaction. Call it again until it returns
 * `idle`.
 *
 * A full undo page is purged once all of its transactions ended at or before the oldest read point
 * of any instance. Purge removes the delete-marked rows that the page refers to, and then empties
 * the page.
 */
export function purgeStep(start: Database, oldestReadPoint: Lsn, vdl: Lsn): PurgeProgress {
  const limit = Math.min(oldestReadPoint, vdl);
  const history = pruneCommitHistory(start.history, limit);
  const db = history === start.history ? start : databaseWith(start, { history });
  const full = db.fullUndo.find((each) => each.txns.every((txn) => isPurgeable(db, txn)));
  if (full !== undefined) return purgeUndoPage(db, full);
  const dropped = db.dropped.find(({ txn }) => isPurgeable(db, txn));
  return dropped === undefined ? { kind: 'idle', db } : purgeDroppedTree(db, dropped.root);
}

function purgeDroppedTree(db: Database, root: PageNo): PurgeProgress {
  const step = reclaimDroppedTree(db.layout, (no) => peekPage(db.cache, no), root);
  return step.kind === 'miss'
    ? { kind: 'miss', db, page: step.page }
    : { kind: 'mtr', db, drafts: step.drafts };
}

const isPurgeable = (db: Database, txn: TxnId): boolean =>
  commitLsnOf(db.history, txn) === undefined;

function purgeUndoPage(db: Database, { page: no }: FullUndoPage): PurgeProgress {
  const page = peekPage(db.cache, no);
  if (page === undefined) return { kind: 'miss', db, page: no };
  const { entries, firstSlot } = oldestUndoPage(undoBodyOf(page));
  const from = db.purging?.page === no ? db.purging.slot : firstSlot;
  for (let slot = from; slot < firstSlot + entries.length; slot++) {
    const entry = entries[slot - firstSlot];
    const purging = { page: no, slot };
    if (entry?.deletes !== true) continue;
    const found = planRowRemoval(db, entry, purging);
    if (found === null) continue;
    if (typeof found === 'number')
      return { kind: 'miss', db: databaseWith(db, { purging }), page: found };
    return {
      kind: 'mtr',
      db: databaseWith(db, { purging: { page: no, slot: slot + 1 } }),
      drafts: [found],
    };
  }
  const reset = systemDraft(no, { kind: 'reset-undo' });
  return { kind: 'mtr', db: databaseWith(db, { purging: null }), drafts: [reset] };
}

/**
 * Returns the record that removes an undo entry's delete-marked row. Returns a page number if that
 * page must be fetched first, or null if there is nothing to remove.
 */
function planRowRemoval(
  db: Database,
  { root, key, txn }: UndoEntry,
  pointer: { readonly page: PageNo; readonly slot: number },
): DraftRecord | PageNo | null {
  const path = descendToLeaf((no) => peekPage(db.cache, no), root, key);
  if (path.kind === 'miss') return path.page;
  const row = path.kind === 'path' ? findRowInLeaf(path.leaf, key) : undefined;
  if (path.kind === 'corruption' || row === undefined || !isSameUndoPointer(row.undo, pointer))
    return null;
  // Check the row's transaction too. A dropped table's pages may have been reused by another table,
  // which may have a row with the same key and a stale undo pointer.
  if (row.txn !== txn) return null;
  return systemDraft(path.leaf.no, rememberRow({ kind: 'remove-row', key }, row.values));
}

/**
 * Returns the lowest LSN at which a statement or transaction on this instance is reading, or null
 * if none is.
 */
export function oldestReadPoint(db: Database): Lsn | null {
  let oldest: Lsn | null = null;
  const consider = (lsn: Lsn | null): void => {
    if (lsn !== null && (oldest === null || lsn < oldest)) oldest = lsn;
  };
  forEachEntry(db.sessions, (_, { txn, work }) => {
    consider(txn?.view ?? null);
    consider(work?.phase.kind === 'read' ? work.phase.lsn : null);
  });
  return oldest;
}
