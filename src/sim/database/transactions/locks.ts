import { appended, EMPTY } from '../../engine/containers/arrays.ts';
import {
  cloneDatabase,
  type Database,
  databaseWith,
  type RowLock,
  sessionOf,
  withSession,
} from '../database.ts';
import type { Key, Row, SessionId } from '../ids.ts';
import { peekPage } from '../pages/page-cache.ts';
import { commitLsnOf } from '../reads/commit-history.ts';
import { descendToLeaf, findRowInLeaf } from '../reads/tree.ts';
import {
  type Session,
  type SessionWait,
  sessionWith,
  transactionWith,
  withTransaction,
} from '../session.ts';
import { get, put, remove } from '../sorted-map.ts';
import { isConsoleSession } from '../statements/connections.ts';
import { showKey } from '../statements/stored-types.ts';
import type { Table } from '../statements/table.ts';

export const lockName = ({ root }: Pick<Table, 'root'>, key: Key): string => `${root}/${key}`;

/**
 * True for a deleted row that no read view needs. InnoDB purges such a row within moments, whereas
 * the simulator waits until an undo page is full, so locking treats the row as gone.
 */
export const isPurgeable = (db: Database, { deleted, txn }: Row): boolean =>
  deleted && commitLsnOf(db.history, txn) === undefined;

function isSharedRequest(db: Database, id: SessionId): boolean {
  const wait = get(db.sessions, id)?.waiting?.wait;
  return wait?.reason === 'row-lock' && wait.shared;
}

/**
 * Returns the sessions that a lock request must wait for: the conflicting holders or, if there are
 * none, the conflicting requests ahead of it in the queue.
 */
function findBlockers(
  db: Database,
  name: string,
  id: SessionId,
  shared: boolean,
): readonly SessionId[] {
  const lock = get(db.locks, name);
  if (lock === undefined) return [];
  const isHolder = lock.holders.includes(id);
  if (isHolder && (shared || !lock.shared)) return [];
  const others = lock.holders.filter((each) => each !== id);
  if (others.length > 0 && !(shared && lock.shared)) return others;
  // An upgrade passes the queue, whose requests wait for its shared lock anyway (MySQL 8.0.29).
  if (isHolder) return [];
  const at = lock.queue.indexOf(id);
  const ahead = at < 0 ? lock.queue : lock.queue.slice(0, at);
  return ahead.filter((each) => !(shared && isSharedRequest(db, each)));
}

/** Returns the sessions that currently block a session's wait, if it is a wait for a row lock. */
export const blockersOf = (
  db: Database,
  id: SessionId,
  wait?: SessionWait,
): readonly SessionId[] =>
  wait?.reason === 'row-lock' ? findBlockers(db, wait.lock, id, wait.shared) : [];

/** Returns a locked row's key as a query would. Only the row itself has the spelling of a text key. */
function shownKey({ cache }: Database, table: Table, key: Key): Key {
  const path = descendToLeaf((no) => peekPage(cache, no), table.root, key);
  const row = path.kind === 'path' ? findRowInLeaf(path.leaf, key) : undefined;
  const shown = showKey(key, row?.values, table);
  return shown === `${key}` ? key : shown;
}

/** Returns the wait for the row's lock if the session cannot have it now, and otherwise null. */
export function findRowLockConflict(
  db: Database,
  id: SessionId,
  table: Table,
  key: Key,
  shared = false,
): SessionWait | null {
  const lock = lockName(table, key);
  const [holder] = findBlockers(db, lock, id, shared);
  if (holder === undefined) return null;
  return {
    reason: 'row-lock',
    lock,
    table: table.name,
    key: shownKey(db, table, key),
    holder,
    shared,
  };
}

/**
 * Acquires a row lock until the end of the transaction. The request must have no conflict, except
 * in recovery: two unfinished transactions have undo entries for the same row if one of them
 * released it in a partial rollback. Both then hold the lock.
 */
export function acquireRowLock(
  db: Database,
  session: Session,
  table: Table,
  key: Key,
  shared = false,
): Database {
  const name = lockName(table, key);
  const lock = get(db.locks, name);
  if (session.txn === null || (lock && !db.innodbLocking)) return db;
  return grant(
    db,
    session,
    name,
    lock ?? { table: table.name, key, holders: EMPTY, shared, queue: EMPTY },
    shared,
  );
}

function grant(
  db: Database,
  session: Session,
  name: string,
  lock: RowLock,
  shared: boolean,
): Database {
  const { id, txn } = session;
  if (lock.holders.includes(id))
    return lock.shared && !shared ? withLock(db, name, { ...lock, shared }) : db;
  const { table, key, holders, queue } = lock;
  const next = withLock(db, name, { table, key, holders: appended(holders, id), shared, queue });
  const locks = { name, before: txn?.locks ?? null };
  return withSession(next, withTransaction(session, txn && transactionWith(txn, { locks })));
}

/** Marks a session as waiting. If it waits for a row lock, it also joins that lock's queue. */
export function suspendSession(db: Database, session: Session, wait: SessionWait): Database {
  const waiting = db.waiting.includes(session.id) ? db.waiting : [...db.waiting, session.id];
  const next = withSession(
    databaseWith(db, { waiting }),
    sessionWith(session, { waiting: { wait, over: false } }),
  );
  if (wait.reason !== 'row-lock') return next;
  const lock = get(db.locks, wait.lock);
  if (lock === undefined || lock.queue.includes(session.id)) return next;
  return withLock(next, wait.lock, { ...lock, queue: [...lock.queue, session.id] });
}

/** Ends a session's wait and removes it from the lock queue, if it is in one. */
export function wakeSession(db: Database, id: SessionId): Database {
  const session = sessionOf(db, id);
  if (session.waiting === null) return db;
  const { wait } = session.waiting;
  const waiting = db.waiting.filter((each) => each !== id);
  const next = withSession(databaseWith(db, { waiting }), sessionWith(session, { waiting: null }));
  const lock = wait.reason === 'row-lock' ? get(db.locks, wait.lock) : undefined;
  if (wait.reason !== 'row-lock' || !lock?.queue.includes(id)) return next;
  const queue = lock.queue.filter((each) => each !== id);
  return updateLock(next, wait.lock, { ...lock, queue });
}

/** Lets a waiting session resume. It repeats its request if it has not been granted. */
export function endWait(db: Database, id: SessionId): Database {
  const session = sessionOf(db, id);
  const { waiting } = session;
  return withSession(
    db,
    sessionWith(session, { waiting: waiting && { wait: waiting.wait, over: true } }),
  );
}

/** Lets every session resume whose wait satisfies `isOver`. */
export const endWaits = (db: Database, isOver: (wait?: SessionWait) => boolean): Database =>
  db.waiting.filter((id) => isOver(sessionOf(db, id).waiting?.wait)).reduce(endWait, db);

/** Clears the session's transaction and releases its locks. */
export function releaseLocks(db: Database, id: SessionId): Database {
  const session = sessionOf(db, id);
  let next: Database = withSession(db, withTransaction(session, null));
  for (let each = session.txn?.locks ?? null; each !== null; each = each.before) {
    const lock = get(next.locks, each.name);
    if (lock === undefined) continue;
    const { table, key, shared, queue } = lock;
    const holders = lock.holders.filter((holder) => holder !== id);
    next = updateLock(next, each.name, { table, key, holders, shared, queue });
  }
  return next;
}

/** Stores a lock that has lost a holder or a waiter, and grants the requests that this unblocks. */
export function updateLock(db: Database, name: string, lock: RowLock): Database {
  if (lock.holders.length + lock.queue.length === 0) return withLocks(db, remove(db.locks, name));
  const next = withLock(db, name, lock);
  for (const id of lock.queue) {
    const shared = isSharedRequest(db, id);
    if (findBlockers(next, name, id, shared).length > 0) continue;
    const dequeued = { ...lock, queue: lock.queue.filter((each) => each !== id) };
    const granted = grant(withLock(db, name, dequeued), sessionOf(db, id), name, dequeued, shared);
    return updateLock(endWait(granted, id), name, get(granted.locks, name) ?? dequeued);
  }
  return next;
}

const withLock = (db: Database, name: string, lock: RowLock): Database =>
  withLocks(db, put(db.locks, name, lock));

function withLocks(db: Database, locks: Database['locks']): Database {
  const next = cloneDatabase(db);
  next.locks = locks;
  return next;
}

/**
 * True if the session follows InnoDB's locking rules. Other sessions, such as the built-in
 * workload's, take exclusive locks on only the rows that they change or select.
 */
export const usesInnodbLocking = (db: Database, id: SessionId): boolean =>
  db.innodbLocking && isConsoleSession(id);
