/**
 * Gap locks and metadata locks have no queue here. A console transaction records them, and another
 * console session's statement is refused where MySQL would make it wait for one. The workload
 * neither takes nor respects them.
 *
 * A gap is kept as a range of keys. The ledger names it after the next row, as InnoDB does, and that
 * name is lost when the row is removed or the workload inserts another before it.
 */
import { type Database, sessionOf, withSession } from '../database.ts';
import { isKeyBefore, type Key, type PageNo, type SessionId } from '../ids.ts';
import { refusesInexact } from '../mysql-semantics.ts';
import type { TreePath } from '../reads/tree.ts';
import { type Session, type Transaction, transactionWith, withTransaction } from '../session.ts';
import { valuesOf } from '../sorted-map.ts';
import type { Table } from '../statements/table.ts';
import { sessionLabel } from './deadlock.ts';
import { isPurgeable } from './locks.ts';

/**
 * Locks the gaps that a scan locks in a leaf when it reaches `key`: the one below it and, if it
 * descends, the one above too. A null key is the end of the leaf at which the scan leaves it.
 */
export function lockGapInLeaf(
  db: Database,
  id: SessionId,
  root: PageNo,
  { leaf, branches, upperBound }: TreePath,
  key: Key | null,
  descending: boolean,
): Database {
  const session = sessionOf(db, id);
  const { txn } = session;
  if (txn?.isolation !== 'repeatable-read' || !refusesInexact(db, id)) return db;
  const keys = leaf.body.rows.filter((row) => !isPurgeable(db, row)).map((row) => row.key);
  const lowerBound = branches.reduce<Key | null>((bound, { body: { children } }, depth) => {
    const at = children.findIndex(({ page }) => page === (branches[depth + 1] ?? leaf).no);
    return at > 0 ? (children[at]?.from ?? bound) : bound;
  }, null);
  const isBelow = (each: Key) => (key === null ? !descending : isKeyBefore(each, key));
  const from = keys.findLast(isBelow) ?? lowerBound;
  const to = keys.find((each) => !isBelow(each) && (!descending || each !== key)) ?? upperBound;
  const last = txn.gaps.at(-1);
  const gaps =
    last?.root === root && from !== null && last.to === from
      ? txn.gaps.with(-1, { ...last, to })
      : [...txn.gaps, { root, from, to }];
  return withSession(db, withTransaction(session, transactionWith(txn, { gaps })));
}

/** Records that the session's transaction uses the table, which takes a metadata lock in MySQL. */
export function withTableInUse(db: Database, session: Session, { root }: Table): Session {
  const { id, txn } = session;
  return txn?.explicit && refusesInexact(db, id) && !txn.tables.includes(root)
    ? withTransaction(session, transactionWith(txn, { tables: [...txn.tables, root] }))
    : session;
}

/** Returns the name of another session whose transaction holds the lock, if there is one. */
function findHolder(db: Database, id: SessionId, holds: (txn: Transaction) => boolean) {
  const holder =
    refusesInexact(db, id) &&
    valuesOf(db.sessions).find((each) => each.id !== id && each.txn && holds(each.txn));
  return holder ? sessionLabel(holder.id) : undefined;
}

/** Returns the refusal of a new row whose key is in a gap that another session has locked. */
export function refuseLockedGap(db: Database, id: SessionId, table: Table, key: Key) {
  const holder = findHolder(db, id, ({ gaps }) =>
    gaps.some(
      ({ root, from, to }) =>
        root === table.root &&
        (from === null || !isKeyBefore(key, from)) &&
        (to === null || isKeyBefore(key, to)),
    ),
  );
  return (
    holder &&
    `Waiting for a gap lock is not supported in Redoscope: ${holder} has locked the range of ${table.name} where this row belongs. End that transaction first, or run it at READ COMMITTED.`
  );
}

/** Returns the refusal of DDL on a table that another session's open transaction has used. */
export function refuseTableInUse(db: Database, id: SessionId, { root, name }: Table) {
  const holder = findHolder(db, id, ({ tables }) => tables.includes(root));
  return (
    holder &&
    `Waiting for a metadata lock is not supported in Redoscope: ${holder} has used ${name} in its open transaction. Run COMMIT or ROLLBACK there first.`
  );
}
