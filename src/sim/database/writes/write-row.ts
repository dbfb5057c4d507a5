/**
 * The write path. Each statement advances in small steps, and a step produces at most one
 * mini-transaction (MTR, SIGMOD'17 §4.1) of draft redo records.
 *
 * `insert.ts` and `update-delete.ts` find and lock each row, then call `writeRow` to log its undo
 * entry and its new version. `split.ts` splits full B+tree pages, using free pages from
 * `page-allocator.ts`. `create.ts`, `alter.ts` and `drop.ts` run DDL against the catalog page, and
 * `reclaim.ts` later frees the pages of dropped tables.
 */

import { checkRow, rejectRow } from '../constraints/check-row.ts';
import { cloneDatabase, type Database, sessionOf, withPhase } from '../database.ts';
import type { Row, TxnId, UndoPointer, Value } from '../ids.ts';
import type { DraftRecord, PageDelta } from '../pages/delta.ts';
import { groupOf } from '../pages/layout.ts';
import { type UndoEntry, undoBodyOf } from '../pages/page.ts';
import { nextUndoSlot } from '../pages/undo-chain.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { LeafPage } from '../reads/tree.ts';
import {
  type Session,
  type StatementPhase,
  sessionWith,
  type Transaction,
  transactionWith,
  withTransaction,
} from '../session.ts';
import { put } from '../sorted-map.ts';
import { schemaVersionOf } from '../statements/schema.ts';
import { rememberRow, rememberTable } from '../statements/stored-types.ts';
import { primaryKeyOf, type Table } from '../statements/table.ts';
import {
  miniTransactionStep,
  pageMissStep,
  type StatementStep,
  waitStep,
} from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';
import { updateScans } from '../transactions/scanned-rows.ts';
import {
  findUndoSpace,
  isUndoPinnedBy,
  UNDO_EXHAUSTED_ERROR,
  UNDO_LIMIT_ERROR,
  type UndoSpace,
} from '../transactions/undo-space.ts';

/**
 * A row version to write, its target leaf, and the phase in which the statement continues
 * afterward.
 */
export interface RowWrite {
  readonly table: Table;
  readonly leaf: LeafPage;
  /** The current version of the row, or null if no row has this key. */
  readonly before: Row | null;
  readonly values: readonly Value[];
  readonly deleted: boolean;
  readonly nextPhase: StatementPhase;
}

/** Writes one row version if the constraints allow it. The session must hold the row's lock. */
export function writeRow(
  db: Database,
  session: Session,
  txn: Transaction,
  getPage: GetPage,
  change: RowWrite,
): StatementStep {
  if (!db.hasConstraints) return logRow(db, session, txn, getPage, change);
  const { table, before, values, deleted } = change;
  const old = before?.deleted === false ? before.values : null;
  const verdict = checkRow(db, session.id, getPage, table, old, deleted ? null : values);
  if (verdict.kind !== 'verdict') return verdict;
  if (verdict.violation) return rejectRow(verdict.db, session.id, verdict.violation);
  const locked = sessionWith(sessionOf(verdict.db, session.id), { lookups: null });
  return logRow(verdict.db, locked, locked.txn ?? txn, getPage, change);
}

/**
 * Logs one row version as an MTR: an undo entry that saves the previous version, followed by the
 * new row. Both pages are in the same protection group.
 */
function logRow(
  db: Database,
  session: Session,
  txn: Transaction,
  getPage: GetPage,
  change: RowWrite,
): StatementStep {
  const group = groupOf(db.layout, change.leaf.no);
  const undoSpace = findUndoSpace(db, getPage, group);
  if (undoSpace.kind === 'miss') return pageMissStep(db, undoSpace.page);
  if (undoSpace.kind === 'full') {
    if (db.undoLimit > 0) return failStatement(db, session, UNDO_LIMIT_ERROR);
    return isUndoPinnedBy(db, group, [session.id, ...db.waiting])
      ? failStatement(db, session, UNDO_EXHAUSTED_ERROR)
      : waitStep(db, session.id, { reason: 'undo-full', group });
  }
  const id = txn.id ?? db.nextTxn;
  const last: UndoPointer = {
    page: undoSpace.page.no,
    slot: nextUndoSlot(undoBodyOf(undoSpace.page)),
  };
  const home = txn.home ?? last.page;
  const moved = withPhase(session, change.nextPhase);
  const written = withTransaction(
    moved,
    transactionWith(txn, { id, home, last, changes: txn.changes + 1 }),
  );
  const next = cloneDatabase(db);
  next.sessions = put(db.sessions, session.id, written);
  if (txn.id === null) next.nextTxn++;
  next.undoPages = put(db.undoPages, group, last.page);
  const { table, values, deleted } = change;
  const row: Row = { key: primaryKeyOf(table, values), values, txn: id, undo: last, deleted };
  const drafts = draftRowRecords(
    change,
    { id, home, nth: txn.changes, previous: txn.last },
    undoSpace,
    row,
  );
  return miniTransactionStep(db, updateScans(next, table.root, row.key, row), session, drafts);
}

function draftRowRecords(
  { table, leaf, before, values, deleted }: RowWrite,
  undoFields: Pick<UndoEntry, 'home' | 'nth' | 'previous'> & { readonly id: TxnId },
  undoSpace: UndoSpace,
  row: Row,
): readonly DraftRecord[] {
  const { key } = row;
  const { id, home, nth, previous } = undoFields;
  const entry = { txn: id, root: table.root, key, before, deletes: deleted, nth, previous, home };
  rememberRow(entry, rememberTable(values, table));
  const append: PageDelta = undoSpace.needsOverflow
    ? { kind: 'append-undo', entry, newPage: true }
    : { kind: 'append-undo', entry };
  const drafts: DraftRecord[] = [
    { page: undoSpace.page.no, kind: 'undo', txn: id, delta: append },
    { page: leaf.no, kind: 'data', txn: id, delta: { kind: 'put-row', row } },
  ];
  const { schema } = table;
  // Upgrade the leaf to the current schema (modify-on-write, SIGMOD'17 §7.3). The upgrade needs no
  // undo, because the rows are logically the same in both versions.
  if (schema && schema.version > schemaVersionOf(leaf.body.schema))
    drafts.splice(1, 0, {
      page: leaf.no,
      kind: 'data',
      txn: id,
      delta: { kind: 'upgrade-leaf', schema },
    });
  return drafts;
}
