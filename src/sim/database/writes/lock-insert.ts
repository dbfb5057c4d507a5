import type { Database } from '../database.ts';
import type { Key, SessionId } from '../ids.ts';
import type { GetPage } from '../reads/read-view.ts';
import { descendToLeaf, findRowInLeaf, successorOf } from '../reads/tree.ts';
import type { PhaseOf } from '../session.ts';
import { waitIfLocked } from '../transactions/deadlock.ts';
import { addTableLock, requestLock, splitGap } from '../transactions/lock-ledger.ts';
import { findRowLockConflict, isPurgeable } from '../transactions/locks.ts';
import type { StatementStep } from '../transactions/mini-transaction.ts';
import { interruptStep } from '../transactions/outcome.ts';

/**
 * Takes the locks that an INSERT needs before it writes or rejects a row, or makes the session wait.
 * The duplicate check locks an existing row, even a deleted one: exclusively if the statement may
 * overwrite the row, and otherwise in shared mode. The lock outlasts a duplicate key error.
 */
export function lockForInsert(
  before: Database,
  id: SessionId,
  { table, onDuplicate }: PhaseOf<'insert'>,
  key: Key,
  getPage: GetPage,
): StatementStep {
  const db = addTableLock(before, id, table, 'X');
  const path = descendToLeaf(getPage, table.root, key);
  if (path.kind !== 'path') return interruptStep(db, id, path);
  const row = findRowInLeaf(path.leaf, key);
  if (row === undefined || isPurgeable(db, row))
    return waitIfLocked(splitGap(db, id, table, key, successorOf(path, key)), id, table, key);
  const overwrites = onDuplicate !== 'ignore' && onDuplicate.length > 0;
  const request = { mode: overwrites ? 'X' : 'S', extent: 'record', keep: true } as const;
  const checked = requestLock(db, id, table, key, request);
  // Reusing a deleted row takes an exclusive lock, which stays implicit unless it has to wait.
  return checked.kind === 'continue' &&
    row.deleted &&
    findRowLockConflict(checked.db, id, table, key)
    ? requestLock(checked.db, id, table, key, { ...request, mode: 'X' })
    : checked;
}
