import { type Database, ensureTransaction } from '../database.ts';
import type { GetPage } from '../reads/read-view.ts';
import { sortRows } from '../reads/result-plan.ts';
import { type KeyRange, readLeafRows } from '../reads/tree.ts';
import { isRowSelectedForWrite } from '../reads/where.ts';
import type { Session, StatementPhase } from '../session.ts';
import { primaryKeyOf } from '../statements/table.ts';
import { waitForRowLock } from '../transactions/deadlock.ts';
import { findRowLockConflict } from '../transactions/locks.ts';
import { enterPhase, pageMissStep, type StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';

type PickPhase = Extract<StatementPhase, { readonly kind: 'collect' }>;

/** True if the scan can stop. With ORDER BY, any later row could still sort first. */
const isLimitReached = ({ order, limit }: PickPhase, count: number): boolean =>
  order.length === 0 && limit !== null && count >= limit;

const stopAtLimit = (phase: PickPhase): PickPhase =>
  isLimitReached(phase, phase.found.length) ? { ...phase, rest: null } : phase;

/** Returns the phase that changes the selected rows, in their sorted order. */
function changePhase({ nextPhase, order, limit, found }: PickPhase): StatementPhase {
  const picked = sortRows(found, order).slice(0, limit ?? undefined);
  const ranges = picked.reduceRight<KeyRange | null>((next, row) => {
    const key = primaryKeyOf(nextPhase.table, row);
    return { from: key, fromOpen: false, to: key, toOpen: false, next };
  }, null);
  return { ...nextPhase, rest: ranges };
}

/**
 * Scans one more leaf to select the rows of an UPDATE or DELETE that has ORDER BY or LIMIT. No row
 * is modified until the selection is complete. The scan waits for row locks, like the modification
 * itself.
 */
export function pickRowsToChange(
  before: Database,
  session: Session,
  phase: PickPhase,
  getPage: GetPage,
): StatementStep {
  const { rest, nextPhase, found } = phase;
  const { table, checks } = nextPhase;
  if (rest === null) return enterPhase(before, session, changePhase(phase));
  const { db, session: txnSession } = ensureTransaction(before, session, false);
  const leaf = readLeafRows(getPage, table, rest);
  if (leaf.kind === 'miss') return pageMissStep(db, leaf);
  if (leaf.kind === 'corruption') return failStatement(db, txnSession, leaf.problem);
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
