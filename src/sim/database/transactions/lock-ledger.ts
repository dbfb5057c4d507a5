/**
 * InnoDB's row locking (MySQL Reference Manual, "Locks Set by Different SQL
 * Statements in InnoDB"). `writes/plan-scan.ts` and `writes/lock-scan.ts` lock the rows of an
 * UPDATE, DELETE or locking read, `writes/lock-insert.ts` those of an INSERT, and `deadlock.ts`
 * resolves deadlocks.
 *
 * The choice of a deadlock's victim depends on how many lock structures each transaction has. InnoDB
 * allocates one per table lock, one per page and type of row lock, and one per request that waits.
 * This file keeps that count. It treats a table as one page, since 16 KB hold hundreds of small
 * rows. It also counts gap locks, which `refused-waits.ts` enforces.
 */
import { type Database, sessionOf, withSession } from '../database.ts';
import type { Key, SessionId } from '../ids.ts';
import { type LockLedger, type LockMode, sessionWith, transactionWith } from '../session.ts';
import { get, put } from '../sorted-map.ts';
import type { Table } from '../statements/table.ts';
import { waitForRowLock } from './deadlock.ts';
import { acquireRowLock, findRowLockConflict, lockName, usesInnodbLocking } from './locks.ts';
import { continueStep, type StatementStep } from './mini-transaction.ts';

/** What a lock covers: a row, the gap before it, or both. */
type LockExtent = 'record' | 'gap' | 'next-key';

type TableRoot = Pick<Table, 'root'>;

const EMPTY_LEDGER: LockLedger = { structures: [], rows: null };

const ledgerOf = (db: Database, id: SessionId): LockLedger =>
  sessionOf(db, id).txn?.ledger ?? EMPTY_LEDGER;

function withLedger(db: Database, id: SessionId, ledger: LockLedger): Database {
  const session = sessionOf(db, id);
  const { txn } = session;
  return withSession(db, sessionWith(session, { txn: txn && transactionWith(txn, { ledger }) }));
}

/** Returns the structure of the request that the session waits for. It cannot hold other locks. */
function pendingStructure(db: Database, id: SessionId): string | null {
  const { waiting } = sessionOf(db, id);
  if (waiting?.wait.reason !== 'row-lock' || waiting.over) return null;
  const { lock } = waiting.wait;
  return `${lock.split('/')[0]} ${get(ledgerOf(db, id).rows, lock)?.at(-1)}`;
}

/** Counts a lock structure. Unless `isNew` is set, an existing one of the same type is reused. */
function addStructure(
  db: Database,
  id: SessionId,
  { root }: TableRoot,
  type: string,
  isNew = false,
): Database {
  const { structures, rows } = ledgerOf(db, id);
  const structure = `${root} ${type}`;
  const unavailable = pendingStructure(db, id) === structure ? 1 : 0;
  if (!isNew && structures.filter((each) => each === structure).length > unavailable) return db;
  return withLedger(db, id, { structures: [...structures, structure], rows });
}

/** Counts the intention lock on the table, which a statement takes before its row locks. */
export const addTableLock = (
  db: Database,
  id: SessionId,
  table: TableRoot,
  mode: LockMode,
): Database =>
  ledgerOf(db, id).structures.includes(`${table.root} IX`)
    ? db
    : addStructure(db, id, table, `I${mode}`);

/** The key null stands for the end of the table, which InnoDB locks like a row (the supremum). */
const rowName = (table: TableRoot, key: Key | null): string =>
  key === null ? String(table.root) : lockName(table, key);

const typesOn = (
  db: Database,
  id: SessionId,
  table: TableRoot,
  key: Key | null,
): readonly string[] => get(ledgerOf(db, id).rows, rowName(table, key)) ?? [];

function withTypes(db: Database, id: SessionId, name: string, types: readonly string[]): Database {
  const { structures, rows } = ledgerOf(db, id);
  return withLedger(db, id, { structures, rows: put(rows, name, types) });
}

/** True if the transaction has an explicit lock on the row that is at least as strong as this one. */
export const hasLock = (
  db: Database,
  id: SessionId,
  table: TableRoot,
  key: Key | null,
  mode: LockMode,
  extent: LockExtent,
): boolean =>
  typesOn(db, id, table, key).some(
    (type) =>
      [mode, 'X'].includes(type.slice(0, 1)) && [extent, 'next-key'].includes(type.slice(2)),
  );

/** Counts a lock on a row, unless the transaction already has one that covers it. */
export function addLock(
  db: Database,
  id: SessionId,
  table: TableRoot,
  key: Key | null,
  mode: LockMode,
  extent: LockExtent,
  waits = false,
): Database {
  if (!waits && hasLock(db, id, table, key, mode, extent)) return db;
  const needsOnlyGap =
    !waits && extent === 'next-key' && hasLock(db, id, table, key, mode, 'record');
  if (needsOnlyGap) return addLock(db, id, table, key, mode, 'gap');
  const type = `${mode} ${key === null ? 'next-key' : extent}`;
  const next = addStructure(db, id, table, type, waits);
  return withTypes(next, id, rowName(table, key), [...typesOn(db, id, table, key), type]);
}

/** Counts the gap locks that a row inherits from its successor, whose gap it splits. */
export function splitGap(
  db: Database,
  id: SessionId,
  table: TableRoot,
  key: Key,
  successor: Key | null,
): Database {
  return typesOn(db, id, table, successor)
    .filter((type) => !type.endsWith('record'))
    .reduce(
      (next, type) => addLock(next, id, table, key, type.startsWith('S') ? 'S' : 'X', 'gap'),
      db,
    );
}

/** Forgets the transaction's locks on a row that no longer exists. Their structures remain. */
export const forgetRow = (db: Database, id: SessionId, table: TableRoot, key: Key): Database =>
  withTypes(db, id, lockName(table, key), []);

/** Removes the lock and the structure of a request that timed out. */
export function forgetRequest(db: Database, id: SessionId): Database {
  const wait = sessionOf(db, id).waiting?.wait;
  if (wait?.reason !== 'row-lock') return db;
  const name = wait.lock;
  const { structures, rows } = ledgerOf(db, id);
  const types = get(rows, name) ?? [];
  const at = structures.lastIndexOf(pendingStructure(db, id) ?? '');
  if (at < 0) return db;
  return withLedger(db, id, {
    structures: structures.toSpliced(at, 1),
    rows: put(rows, name, types.slice(0, -1)),
  });
}

/**
 * Counts the lock on a row that a transaction has inserted. That lock is implicit, and needs no
 * structure, until any transaction requests a lock on the row.
 */
export function makeLockExplicit(db: Database, table: TableRoot, key: Key): Database {
  const lock = get(db.locks, lockName(table, key));
  const holder = lock?.shared === false ? lock.holders[0] : undefined;
  return holder !== undefined && usesInnodbLocking(db, holder)
    ? addLock(db, holder, table, key, 'X', 'record')
    : db;
}

interface LockRequest {
  readonly mode: LockMode;
  readonly extent: 'record' | 'next-key';
  /** False to release the lock at once. A lock that the session had to wait for is always kept. */
  readonly keep: boolean;
}

/** Locks a row, or makes the session wait. After a wait, the caller must repeat the request. */
export function requestLock(
  before: Database,
  id: SessionId,
  table: Table,
  key: Key,
  { mode, extent, keep }: LockRequest,
): StatementStep {
  const db = makeLockExplicit(before, table, key);
  const wait = findRowLockConflict(db, id, table, key, mode === 'S');
  if (wait !== null)
    return waitForRowLock(addLock(db, id, table, key, mode, extent, true), id, wait);
  if (!keep)
    return continueStep(
      hasLock(db, id, table, key, mode, extent)
        ? db
        : addStructure(db, id, table, `${mode} ${extent}`),
    );
  const next = addLock(db, id, table, key, mode, extent);
  return continueStep(acquireRowLock(next, sessionOf(next, id), table, key, mode === 'S'));
}
