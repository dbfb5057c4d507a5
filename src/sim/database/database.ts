/**
 * A small InnoDB-like engine with B+trees, a buffer cache, row locks, and MVCC based on undo logs
 * (SIGMOD'17 §5, '18 §3.1). The Aurora writer and the MySQL baseline both use it. It does no I/O
 * and does not assign LSNs.
 *
 * `Database` is the immutable state. The caller starts a statement with `submitStatement` and calls
 * `advanceStatement` (`advance.ts`) repeatedly. On a cache miss, it fetches the page and calls
 * `admitToCache`. For a mini-transaction, it assigns LSNs and calls `applyMtr` (`apply-mtr.ts`).
 * `purge.ts` frees old undo, `recovery.ts` finds the transactions to roll back after a crash, and
 * `volume.ts` builds the initial pages.
 */

import { assert, InvariantError } from '../engine/assert.ts';
import { EMPTY } from '../engine/containers/arrays.ts';
import type { Mutable } from '../engine/mutable.ts';
import type { Key, Lsn, PageNo, SessionId, TxnId } from './ids.ts';
import type { VolumeLayout } from './pages/layout.ts';
import { type Page, UNDO_ENTRIES_PER_PAGE } from './pages/page.ts';
import { emptyCache, type PageCache, putPage } from './pages/page-cache.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY } from './reads/commit-history.ts';
import {
  cloneSession,
  type Session,
  type StatementPhase,
  type Transaction,
  withTransaction,
  withWork,
} from './session.ts';
import { get, put, type SortedMap } from './sorted-map.ts';
import type { IsolationLevel, Statement } from './statements/statement.ts';
import type { DroppedTree } from './statements/table.ts';

/** A row lock and its FIFO queue of waiting sessions. */
export interface RowLock {
  readonly table: string;
  readonly key: Key;
  readonly holders: readonly SessionId[];
  /** True for a shared lock, and false for an exclusive one. */
  readonly shared: boolean;
  readonly queue: readonly SessionId[];
}

/** An undo chain whose oldest page is full, and the transactions with entries on that page. */
export interface FullUndoPage {
  readonly page: PageNo;
  readonly txns: readonly TxnId[];
}

/**
 * The writer's volatile state. All of it is lost in a crash, and none of it is needed for recovery
 * (SIGMOD'18 §2.4). It is immutable: every operation returns a new value.
 */
export interface Database {
  /** The current size of the volume, which grows by appending protection groups. */
  readonly layout: VolumeLayout;
  /** The maximum number of protection groups. */
  readonly maxGroups: number;
  /** The number of entries that fit on one undo page. */
  readonly undoEntries: number;
  /** The maximum total number of entries in undo overflow pages, or 0 if undo cannot grow. */
  readonly undoLimit: number;
  /**
   * True if a previously used page is read before it is reallocated, so that its redo chain
   * continues from its current LSN.
   */
  readonly readsFreePages: boolean;
  /** See `usesMysqlSemantics`. */
  readonly mysqlSemantics: boolean;
  /** True under the engine rule “row locks follow InnoDB”. */
  readonly innodbLocking: boolean;
  /** See `refusesInexact`. */
  readonly refusesInexact: boolean;
  /** True once this instance has seen a constraint. From then on, each write looks for them. */
  readonly hasConstraints: boolean;
  /**
   * True if a rollback stops at an undo entry that is not older than the previous one. This guards
   * against a cycle in the undo chain.
   */
  readonly checksUndoOrder: boolean;
  /** See `transactions/durability-wait.ts`. */
  readonly awaitsDurability: boolean;
  readonly cache: PageCache;
  /** The highest VDL passed to this database so far. */
  readonly vdl: Lsn;
  /** New read views use this LSN or the VDL, whichever is higher. */
  readonly readable: Lsn;
  readonly sessions: SortedMap<SessionId, Session>;
  /** The waiting sessions, in the order in which they began waiting. */
  readonly waiting: readonly SessionId[];
  readonly locks: SortedMap<string, RowLock>;
  readonly history: CommitHistory;
  readonly nextTxn: TxnId;
  readonly nextAge: number;
  /** The number of free pages in each group, or -1 if the group's space map has not been read. */
  readonly free: readonly number[];
  /** The current undo page of each group. */
  readonly undoPages: SortedMap<number, PageNo>;
  /** The full undo pages that are waiting for purge, oldest first. */
  readonly fullUndo: readonly FullUndoPage[];
  /** The total number of entries in undo overflow pages. */
  readonly undoOverflow: number;
  /** The position that purge has reached in the undo page it is emptying. */
  readonly purging: { readonly page: PageNo; readonly slot: number } | null;
  /** The B+trees of dropped tables whose pages purge has not freed yet. */
  readonly dropped: readonly DroppedTree[];
  /** The session whose mini-transaction is waiting to be assigned LSNs. */
  readonly issuing: SessionId | null;
}

export interface DatabaseOptions extends VolumeLayout {
  /** The buffer cache capacity. Must be at least 16 pages, so that any mini-transaction fits. */
  readonly cacheCapacityPages: number;
  /**
   * Enables a deliberate bug: the cache follows the eviction rule as printed in SIGMOD'17 §4.2.3,
   * which evicts pages at or above the VDL. See `PageCache`.
   */
  readonly evictsAsPrinted?: boolean;
  readonly checksUndoOrder?: boolean;
  readonly awaitsDurability?: boolean;
  /** The maximum number of protection groups. By default, the volume cannot grow. */
  readonly maxGroups?: number;
  readonly undoEntries?: number;
  readonly undoLimit?: number;
  readonly readsFreePages?: boolean;
  readonly mysqlSemantics?: boolean;
  readonly innodbLocking?: boolean;
  readonly refusesInexact?: boolean;
}

export interface DatabaseBootState {
  /**
   * An ID higher than that of every earlier transaction on the volume. After a crash, the next LSN
   * is a safe value.
   */
  readonly nextTxn: TxnId;
  /** The VDL at which the volume is opened. */
  readonly vdl: Lsn;
  /**
   * Up-to-date pages to preload into the cache, such as those of a newly built volume. Pages beyond
   * the cache's capacity are ignored.
   */
  readonly pages?: readonly Page[];
}

export const MIN_CACHE_PAGES = 16;

/**
 * Returns the state of a newly started writer. After a crash, call `recoverOpenTransactions` before
 * opening any session.
 */
export function openDatabase(options: DatabaseOptions, boot: DatabaseBootState): Database {
  const { groups, pagesPerGroup, cacheCapacityPages, evictsAsPrinted } = options;
  assert(cacheCapacityPages >= MIN_CACHE_PAGES, 'a buffer cache must hold at least 16 pages');
  assert(pagesPerGroup > 5 && pagesPerGroup <= 32, 'a group must have 6 to 32 pages');
  const warm = (boot.pages ?? []).slice(0, cacheCapacityPages);
  return {
    layout: { groups, pagesPerGroup },
    maxGroups: Math.max(groups, options.maxGroups ?? groups),
    undoEntries: options.undoEntries ?? UNDO_ENTRIES_PER_PAGE,
    undoLimit: options.undoLimit ?? 0,
    readsFreePages: options.readsFreePages ?? false,
    mysqlSemantics: options.mysqlSemantics ?? false,
    innodbLocking: options.innodbLocking ?? false,
    refusesInexact: options.refusesInexact ?? false,
    checksUndoOrder: options.checksUndoOrder ?? false,
    awaitsDurability: options.awaitsDurability ?? false,
    cache: warm.reduce(putPage, emptyCache(cacheCapacityPages, evictsAsPrinted)),
    vdl: boot.vdl,
    readable: boot.vdl,
    sessions: null,
    waiting: [],
    locks: null,
    history: EMPTY_COMMIT_HISTORY,
    nextTxn: boot.nextTxn,
    nextAge: 1,
    free: [],
    undoPages: null,
    fullUndo: EMPTY,
    undoOverflow: 0,
    purging: null,
    dropped: [],
    issuing: null,
    hasConstraints: false,
  };
}

/** The isolation level of a new session, as in MySQL. */
export const DEFAULT_ISOLATION: IsolationLevel = 'repeatable-read';

const START_PHASE: StatementPhase = { kind: 'start' };

export function openSession(db: Database, id: SessionId, database: string | null = null): Database {
  assert(get(db.sessions, id) === undefined, `session ${id} is already open`);
  return withSession(db, {
    id,
    database,
    isolation: DEFAULT_ISOLATION,
    lastId: 0,
    lockWaitS: null,
    checks: 'all',
    lookups: null,
    scans: null,
    txn: null,
    work: null,
    waiting: null,
    statementUs: 0,
    txnUs: 0,
    closing: false,
  });
}

/**
 * Returns a shallow, mutable copy. The fields are listed explicitly because an object spread is
 * about 20 times slower in V8.
 */
export const cloneDatabase = (db: Database): Mutable<Database> => ({
  layout: db.layout,
  maxGroups: db.maxGroups,
  undoEntries: db.undoEntries,
  undoLimit: db.undoLimit,
  readsFreePages: db.readsFreePages,
  mysqlSemantics: db.mysqlSemantics,
  innodbLocking: db.innodbLocking,
  refusesInexact: db.refusesInexact,
  checksUndoOrder: db.checksUndoOrder,
  awaitsDurability: db.awaitsDurability,
  cache: db.cache,
  vdl: db.vdl,
  readable: db.readable,
  sessions: db.sessions,
  waiting: db.waiting,
  locks: db.locks,
  history: db.history,
  nextTxn: db.nextTxn,
  nextAge: db.nextAge,
  free: db.free,
  undoPages: db.undoPages,
  fullUndo: db.fullUndo,
  undoOverflow: db.undoOverflow,
  purging: db.purging,
  dropped: db.dropped,
  issuing: db.issuing,
  hasConstraints: db.hasConstraints,
});

/**
 * Returns a copy with the given fields replaced. Code that runs for every row should use
 * `cloneDatabase` directly, which is faster.
 */
export const databaseWith = (
  db: Database,
  overrides: Partial<Omit<Database, 'maxGroups'>>,
): Database => Object.assign(cloneDatabase(db), overrides);

/** Returns a copy of the database with one session added or replaced. */
export function withSession(db: Database, session: Session): Mutable<Database> {
  const next = cloneDatabase(db);
  next.sessions = put(db.sessions, session.id, session);
  return next;
}

/** Returns an open session. Throws if there is none with this ID. */
export function sessionOf(db: Database, id: SessionId): Session {
  const session = get(db.sessions, id);
  if (session === undefined) throw new InvariantError(`session ${id} is not open`);
  return session;
}

/** True if the session has a statement in progress, so `advanceStatement` may be called for it. */
export const hasActiveStatement = (db: Database, id: SessionId): boolean =>
  (get(db.sessions, id)?.work ?? null) !== null;

/** Starts a statement on a session. Throws if the session is already running one. */
export function submitStatement(
  db: Database,
  id: SessionId,
  statement: Statement,
  atUs?: number,
): Database {
  const session = sessionOf(db, id);
  if (session.work !== null) throw new InvariantError(`session ${id} is still busy`);
  const next = cloneSession(session);
  next.work = { statement, phase: START_PHASE, savepoint: session.txn?.last ?? null, commit: null };
  next.lookups = null;
  next.scans = null;
  next.statementUs = atUs ?? session.statementUs;
  if (session.txn === null || statement.kind === 'begin') next.txnUs = next.statementUs;
  return withSession(db, next);
}

export const newTransaction = (
  age: number,
  explicit: boolean,
  isolation: IsolationLevel,
): Transaction => ({
  id: null,
  age,
  explicit,
  isolation,
  view: null,
  home: null,
  changes: 0,
  undone: 0,
  last: null,
  locks: null,
  ledger: null,
  tables: EMPTY,
  gaps: EMPTY,
  hasRead: false,
  savepoints: EMPTY,
  readOnly: false,
});

/** Returns the session's open transaction, beginning a new one if there is none. */
export function ensureTransaction(
  db: Database,
  session: Session,
  explicit: boolean,
): { readonly db: Database; readonly session: Session; readonly txn: Transaction } {
  if (session.txn !== null) return { db, session, txn: session.txn };
  const txn = newTransaction(db.nextAge, explicit, session.isolation);
  const opened = withTransaction(session, txn);
  const next = withSession(db, opened);
  next.nextAge++;
  return { db: next, session: opened, txn };
}

export function withPhase(session: Session, phase: StatementPhase): Session {
  if (session.work === null) throw new InvariantError(`session ${session.id} is idle`);
  const { statement, savepoint, commit } = session.work;
  return withWork(session, { statement, phase, savepoint, commit });
}
