import { type Database, ensureTransaction, sessionOf } from '../database.ts';
import type { Row } from '../ids.ts';
import { usesMysqlSemantics } from '../mysql-semantics.ts';
import { applySetClause } from '../reads/plan-set.ts';
import type { GetPage } from '../reads/read-view.ts';
import { type KeyRange, type LeafRows, rangeAfterKey, readLeafRows } from '../reads/tree.ts';
import { isRowSelectedForWrite } from '../reads/where.ts';
import type { ChangePhase, Session } from '../session.ts';
import { waitForRowLock } from '../transactions/deadlock.ts';
import { acquireRowLock, findRowLockConflict } from '../transactions/locks.ts';
import { continueStep, enterPhase, type StatementStep } from '../transactions/mini-transaction.ts';
import {
  describeAffectedRows,
  describeUnchangedRows,
  failStatement,
  finishStatement,
  interruptStep,
} from '../transactions/outcome.ts';
import { writeRow } from './write-row.ts';

/**
 * Advances an UPDATE or DELETE by one row. It reads the newest row versions instead of a read view.
 * It waits for any row in its key range that another transaction has locked, even if the row does
 * not match the other WHERE conditions.
 */
export function runUpdateOrDelete(
  before: Database,
  session: Session,
  phase: ChangePhase,
  getPage: GetPage,
): StatementStep {
  if (phase.rest === null) {
    const { set, changed, same } = phase;
    const messages = [
      describeAffectedRows(changed, set === null ? 'deleted' : 'updated'),
      ...describeUnchangedRows(same),
    ];
    return finishStatement(before, session, { kind: 'done', changed, says: messages.join(' ') });
  }
  const { db, session: txnSession } = ensureTransaction(before, session, false);
  const leaf = readLeafRows(getPage, phase.table, phase.rest);
  if (leaf.kind !== 'rows') return interruptStep(db, session.id, leaf);
  for (const row of leaf.rows) {
    const wait = findRowLockConflict(db, txnSession.id, phase.table, row.key);
    if (wait !== null) return waitForRowLock(db, txnSession.id, wait);
    const isSelected = isRowSelectedForWrite(row, phase.checks);
    if (!isSelected.ok) return failStatement(db, txnSession, isSelected.problem);
    if (isSelected.value) {
      return updateOrDeleteRow(db, txnSession, phase, phase.rest, leaf, row, getPage);
    }
  }
  return enterPhase(db, txnSession, advancePhase(phase, leaf.rest, phase.changed));
}

const advancePhase = (
  { kind, table, checks, set, same }: ChangePhase,
  rest: KeyRange | null,
  changed: number,
): ChangePhase => ({ kind, table, checks, set, rest, changed, same });

function updateOrDeleteRow(
  db: Database,
  session: Session,
  phase: ChangePhase,
  range: KeyRange,
  { path }: LeafRows,
  row: Row,
  getPage: GetPage,
): StatementStep {
  const { table, set } = phase;
  const values = applySetClause(
    table,
    row,
    set ?? [],
    set !== null && usesMysqlSemantics(db, session.id),
  );
  if (!values.ok) return failStatement(db, session, values.problem);
  const next = acquireRowLock(db, session, table, row.key);
  const txnSession = sessionOf(next, session.id);
  if (txnSession.txn === null) return continueStep(next);
  const rest = rangeAfterKey(range, row.key);
  if (values.value === null)
    return enterPhase(next, txnSession, { ...phase, rest, same: phase.same + 1 });
  const nextPhase = advancePhase(phase, rest, phase.changed + 1);
  return writeRow(next, txnSession, txnSession.txn, getPage, {
    table,
    leaf: path.leaf,
    before: row,
    values: values.value,
    deleted: set === null,
    nextPhase,
  });
}
