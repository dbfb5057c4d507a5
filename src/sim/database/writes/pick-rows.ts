import { type Database, ensureTransaction } from '../database.ts';
import { linkRanges } from '../reads/ranges.ts';
import type { GetPage } from '../reads/read-view.ts';
import { sortRows } from '../reads/result-plan.ts';
import { type KeyRange, rangeOfKey, readLeafRows } from '../reads/tree.ts';
import { isRowSelectedForWrite } from '../reads/where.ts';
import type { CollectPhase, Session } from '../session.ts';
import { primaryKeyOf } from '../statements/table.ts';
import { waitForRowLock } from '../transactions/deadlock.ts';
import { findRowLockConflict } from '../transactions/locks.ts';
import { enterPhase, type StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement, interruptStep } from '../transactions/outcome.ts';

/** True if the scan can stop. With ORDER BY, any later row could still sort first. */
const isLimitReached = ({ order, limit }: CollectPhase, count: number): boolean =>
  order.length === 0 && limit !== null && count >= limit;

const stopAtLimit = (phase: CollectPhase): CollectPhase =>
  isLimitReached(phase, phase.found.length) ? { ...phase, rest: null } : phase;

export const pickedRanges = ({ nextPhase, order, limit, found }: CollectPhase): KeyRange[] =>
  sortRows(found, order)
    .slice(0, limit ?? undefined)
    .map((row) => rangeOfKey(primaryKeyOf(nextPhase.table, row)));

/**
 * Scans one more leaf to select the rows of an UPDATE or DELETE that has ORDER BY or LIMIT. No row
 * is modified until the selection is complete. The scan waits for row locks, like the modification
 * itself.
 */
export function pickRowsToChange(
  before: Database,
  session: Session,
  phase: CollectPhase,
  getPage: GetPage,
): StatementStep {
  const { rest, nextPhase, found } = phase;
  const { table, checks } = nextPhase;
  if (rest === null)
    return enterPhase(before, session, { ...nextPhase, rest: linkRanges(pickedRanges(phase)) });
  const { db, session: txnSession } = ensureTransaction(before, session, false);
  const leaf = readLeafRows(getPage, table, rest);
  if (leaf.kind !== 'rows') return interruptStep(db, session.id, leaf);
  const all = [...found];
  for (const row of leaf.rows) {
    const wait = findRowLockConflict(db, txnSession.id, table, row.key);
    if (wait !== null) return waitForRowLock(db, txnSession.id, wait);
    // MySQL does not evaluate the condition beyond the limit, so it cannot fail there.
    if (isLimitReached(phase, all.length)) continue;
    const isSelected = isRowSelectedForWrite(row, checks);
    if (!isSelected.ok) return failStatement(db, txnSession, isSelected.problem);
    if (isSelected.value) all.push(row.values);
  }
  const next = stopAtLimit({ ...phase, found: all, rest: leaf.rest });
  return enterPhase(db, txnSession, next);
}
