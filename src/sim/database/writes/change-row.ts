import { cloneDatabase, type Database, inPhase } from '../database.ts';
import type { Row, TxnId, UndoPointer, Value } from '../ids.ts';
import type { Delta, Draft } from '../pages/delta.ts';
import { groupOf } from '../pages/layout.ts';
import { type UndoEntry, undoOf } from '../pages/page.ts';
import { nextSlot } from '../pages/undo-chain.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { LeafPage } from '../reads/tree.ts';
import {
  type Phase,
  type Session,
  sessionWith,
  type Transaction,
  transactionWith,
} from '../session.ts';
import { put } from '../sorted-map.ts';
import { versionOf } from '../statements/schema.ts';
import { keyOf, type Table } from '../statements/table.ts';
import { miniTransaction, missed, type Step, sleeps } from '../transactions/mini-transaction.ts';
import { failed } from '../transactions/outcome.ts';
import {
  findUndoSpace,
  pinnedBy,
  UNDO_EXHAUSTED,
  UNDO_LIMIT_REACHED,
  type UndoSpace,
} from '../transactions/undo-space.ts';

/** One row to write, where, and where the statement goes on afterwards. */
export interface Change {
  readonly table: Table;
  readonly leaf: LeafPage;
  /** The version there now; null when there is no row with the key. */
  readonly before: Row | null;
  readonly values: readonly Value[];
  readonly deleted: boolean;
  readonly onward: Phase;
}

/**
 * Writes one row version as a mini-transaction of two records: the undo entry that keeps the version
 * before, then the row. Both pages are of one protection group. The session holds the row's lock.
 */
export function changeRow(
  db: Database,
  session: Session,
  txn: Transaction,
  getPage: GetPage,
  change: Change,
): Step {
  const group = groupOf(db.layout, change.leaf.no);
  const undoSpace = findUndoSpace(db, getPage, group);
  if (undoSpace.kind === 'miss') return missed(db, undoSpace);
  if (undoSpace.kind === 'full') {
    if (db.undoLimit > 0) return failed(db, session, UNDO_LIMIT_REACHED);
    return pinnedBy(db, group, [session.id, ...db.waiting])
      ? failed(db, session, UNDO_EXHAUSTED)
      : sleeps(db, session.id, { reason: 'undo-full', group });
  }
  const id = txn.id ?? db.nextTxn;
  const last: UndoPointer = { page: undoSpace.page.no, slot: nextSlot(undoOf(undoSpace.page)) };
  const home = txn.home ?? last.page;
  const moved = inPhase(session, change.onward);
  const written = sessionWith(moved, {
    txn: transactionWith(txn, { id, home, last, changes: txn.changes + 1 }),
  });
  const next = cloneDatabase(db);
  next.sessions = put(db.sessions, session.id, written);
  if (txn.id === null) next.nextTxn++;
  next.undoPages = put(db.undoPages, group, last.page);
  const drafts = records(
    change,
    { id, home, nth: txn.changes, previous: txn.last },
    undoSpace,
    last,
  );
  return miniTransaction(db, next, session, drafts);
}

function records(
  { table, leaf, before, values, deleted }: Change,
  entered: Pick<UndoEntry, 'home' | 'nth' | 'previous'> & { readonly id: TxnId },
  undoSpace: UndoSpace,
  pointer: UndoPointer,
): readonly Draft[] {
  const key = keyOf(table, values);
  const { id, home, nth, previous } = entered;
  const entry = { txn: id, root: table.root, key, before, deletes: deleted, nth, previous, home };
  const row: Row = { key, values, txn: id, undo: pointer, deleted };
  const append: Delta = undoSpace.grows
    ? { kind: 'append-undo', entry, newPage: true }
    : { kind: 'append-undo', entry };
  const drafts: Draft[] = [
    { page: undoSpace.page.no, kind: 'undo', txn: id, delta: append },
    { page: leaf.no, kind: 'data', txn: id, delta: { kind: 'put-row', row } },
  ];
  const { schema } = table;
  // Modify-on-write (SIGMOD'17 §7.3). It has no undo: the rows mean the same in either version.
  if (schema && schema.version > versionOf(leaf.body.schema))
    drafts.splice(1, 0, {
      page: leaf.no,
      kind: 'data',
      txn: id,
      delta: { kind: 'upgrade-leaf', schema },
    });
  return drafts;
}
