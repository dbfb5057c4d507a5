import { type Database, databaseWith, sessionOf, withSession } from '../database.ts';
import type { SessionId } from '../ids.ts';
import type { PageDelta } from '../pages/delta.ts';
import type { UndoEntry } from '../pages/page.ts';
import { successorOf, type TreePath } from '../reads/tree.ts';
import { sessionWith, type Transaction, transactionWith } from '../session.ts';
import { get, remove } from '../sorted-map.ts';
import { addLock, forgetRow, hasLock, makeLockExplicit } from './lock-ledger.ts';
import { endWait, lockName, updateLock } from './locks.ts';
import { lockGapInLeaf } from './refused-waits.ts';

/** Updates a transaction's locks when `delta` rolls back its change to a row in the leaf at `path`. */
export function onChangeUndone(
  before: Database,
  id: SessionId,
  entry: UndoEntry,
  delta: PageDelta,
  path: TreePath,
): Database {
  const { key } = entry;
  const session = sessionOf(before, id);
  const { txn } = session;
  const name = lockName(entry, key);
  const lock = get(before.locks, name);
  if (txn === null || lock === undefined) return before;
  const isRemoved = delta.kind === 'remove-row';
  const locks = isRemoved ? withoutLock(txn.locks, name) : txn.locks;
  let db = withSession(
    before,
    sessionWith(session, { txn: transactionWith(txn, { undone: txn.undone + 1, locks }) }),
  );
  const locksGaps = txn.isolation === 'repeatable-read';
  if (locksGaps) db = makeLockExplicit(db, entry, key);
  if (isRemoved) {
    // A lock ends with its row. The waiting sessions resume, and find that the row is gone.
    if (locksGaps) db = addLock(db, id, entry, successorOf(path, key), 'X', 'gap');
    db = lockGapInLeaf(db, id, entry.root, path, key, true);
    for (const each of [id, ...lock.queue]) db = forgetRow(db, each, entry, key);
    return lock.queue.reduce(endWait, databaseWith(db, { locks: remove(db.locks, name) }));
  }
  // An implicit lock ends with the insert. The shared lock of its duplicate check remains.
  const wasImplicit = entry.before?.txn !== txn.id && !hasLock(db, id, entry, key, 'X', 'record');
  return wasImplicit ? updateLock(db, name, { ...lock, shared: true }) : db;
}

function withoutLock(locks: Transaction['locks'], name: string): Transaction['locks'] {
  const newer: string[] = [];
  let rest = locks;
  for (; rest !== null && rest.name !== name; rest = rest.before) newer.push(rest.name);
  return newer.reduceRight((before, each) => ({ name: each, before }), rest?.before ?? null);
}
