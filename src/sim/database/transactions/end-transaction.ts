import { type Database, sessionOf, withPhase, withSession } from '../database.ts';
import type { Row } from '../ids.ts';
import { isSameUndoPointer, type UndoPointer } from '../ids.ts';
import type { DraftRecord, PageDelta, RecordKind } from '../pages/delta.ts';
import { type TxnEndMark, type UndoEntry, undoBodyOf } from '../pages/page.ts';
import { undoEntryAt } from '../pages/undo-chain.ts';
import { commitLsnOf } from '../reads/commit-history.ts';
import type { GetPage } from '../reads/read-view.ts';
import { descendToLeaf, findRowInLeaf } from '../reads/tree.ts';
import type { PhaseOf } from '../session.ts';
import {
  type Session,
  type StatementPhase,
  sessionWith,
  type Transaction,
  transactionWith,
} from '../session.ts';
import { rememberRow } from '../statements/stored-types.ts';
import { releaseLocks, usesInnodbLocking } from './locks.ts';
import {
  continueStep,
  enterPhase,
  miniTransactionStep,
  pageMissStep,
  type StatementStep,
} from './mini-transaction.ts';
import { onChangeUndone } from './rollback-locks.ts';
import { updateScans } from './scanned-rows.ts';

/**
 * Reverts the transaction's latest remaining change with a compensation record. When a full
 * rollback has no changes left, marks the transaction as rolled back.
 *
 * A rollback needs no undo space. It is also safe to repeat after a crash, because an undo entry is
 * applied only if the row still points to it.
 */
export function runUndo(
  db: Database,
  session: Session,
  phase: PhaseOf<'undo'>,
  getPage: GetPage,
): StatementStep {
  const { txn } = session;
  if (txn === null || isSameUndoPointer(txn.last, phase.to) || txn.last === null) {
    return phase.endsTransaction
      ? writeEndMark(db, session, phase.nextPhase, 'rolled-back', getPage)
      : enterPhase(db, session, phase.nextPhase);
  }
  return undoEntry(db, session, phase, txn, txn.last, getPage);
}

function undoEntry(
  db: Database,
  session: Session,
  phase: PhaseOf<'undo'>,
  txn: Transaction,
  pointer: UndoPointer,
  getPage: GetPage,
): StatementStep {
  const page = getPage(pointer.page);
  if (page === undefined) return pageMissStep(db, pointer.page);
  const found = undoEntryAt(undoBodyOf(page), pointer.slot);
  const entry = found && db.checksUndoOrder && !isOlderEntry(found, phase) ? undefined : found;
  const undone = sessionWith(
    entry ? withPhase(session, { ...phase, lastNth: entry.nth }) : session,
    {
      txn: transactionWith(txn, { last: entry?.previous ?? null }),
    },
  );
  const next = withSession(db, undone);
  if (entry === undefined) return continueStep(next);
  const path = descendToLeaf(getPage, entry.root, entry.key);
  if (path.kind === 'miss') return pageMissStep(db, path.page);
  const row = path.kind === 'path' ? findRowInLeaf(path.leaf, entry.key) : undefined;
  if (path.kind === 'corruption' || row === undefined || !isSameUndoPointer(row.undo, pointer)) {
    return continueStep(next);
  }
  const draft: DraftRecord = {
    page: path.leaf.no,
    kind: 'clr',
    txn: entry.txn,
    delta: compensatingDelta(db, entry, row),
  };
  const unlocked = usesInnodbLocking(db, session.id)
    ? onChangeUndone(next, session.id, entry, draft.delta, path)
    : next;
  const restored = updateScans(unlocked, entry.root, entry.key, entry.before);
  return miniTransactionStep(db, restored, session, [draft]);
}

/**
 * True if the undo entry is older than the one just undone, which always holds in an intact chain.
 * The order can break if a writer evicts an undo page before it is durable. That writer reads back
 * a stale copy and reuses its slots, so an entry can point to itself or to a newer entry.
 */
const isOlderEntry = ({ nth }: UndoEntry, { lastNth }: PhaseOf<'undo'>): boolean =>
  lastNth === undefined || nth < lastNth;

/**
 * Returns the delta that reverts a change. If the previous version is a deletion that all readers
 * already see, the row is removed instead of restored: purge may have processed that deletion
 * already and would not revisit it.
 */
function compensatingDelta(db: Database, { before, key }: UndoEntry, { values }: Row): PageDelta {
  const isRemoved =
    !before || (before.deleted && commitLsnOf(db.history, before.txn) === undefined);
  return isRemoved
    ? rememberRow({ kind: 'remove-row', key }, values)
    : { kind: 'put-row', row: before };
}

/**
 * Writes the record that ends a transaction as its own MTR. A commit record is therefore a CPL, and
 * the test VDL ≥ commit LSN is exact (SIGMOD'17 §4.2.2). Only the client's reply waits for that.
 */
export function writeEndMark(
  db: Database,
  session: Session,
  nextPhase: StatementPhase,
  outcome: TxnEndMark['outcome'],
  getPage: GetPage,
): StatementStep {
  const { txn } = session;
  if (txn === null || txn.id === null || txn.home === null) {
    const next = releaseLocks(db, session.id);
    return enterPhase(next, sessionOf(next, session.id), nextPhase);
  }
  if (getPage(txn.home) === undefined) return pageMissStep(db, txn.home);
  const kind: RecordKind = outcome === 'committed' ? 'commit' : 'clr';
  const delta: PageDelta = { kind: 'end', txn: txn.id, outcome };
  const next = withSession(db, withPhase(session, nextPhase));
  return miniTransactionStep(db, next, session, [{ page: txn.home, kind, txn: txn.id, delta }]);
}
