import { assert, InvariantError } from '../engine/assert.ts';
import type { Mutable } from '../engine/mutable.ts';
import type { Key, Lsn, PageNo, SessionId, TxnId } from './ids.ts';
import type { VolumeLayout } from './pages/layout.ts';
import { type Page, UNDO_ENTRIES_PER_PAGE } from './pages/page.ts';
import { emptyCache, type PageCache, putPage } from './pages/page-cache.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY } from './reads/commit-history.ts';
import { type Session, type StatementPhase, sessionWith, type Transaction } from './session.ts';
import { get, put, type SortedMap } from './sorted-map.ts';
import type { IsolationLevel, Statement } from './statements/statement.ts';
import type { DroppedTree } from './statements/table.ts';

/** An exclusive row lock and those who wait for it, first come first served. */
export interface RowLock {
  readonly table: string;
  readonly key: Key;
  readonly holder: SessionId;
  readonly queue: readonly SessionId[];
}

/** An undo chain whose oldest page is full, and the transactions with entries on that page. */
export interface FullUndoPage {
  readonly page: PageNo;
  readonly txns: readonly TxnId[];
}

/**
 * The writer's volatile memory: all of it is lost in a crash, and none of it is needed to get the data
 * back (SIGMOD'18 §2.4). An immutable value; every operation returns the next one.
 */
export interface Database {
  /** Groups that exist now: the volume grows by appending more. */
  readonly layout: VolumeLayout;
  /** How many groups the volume may grow to. */
  readonly maxGroups: number;
  /** So many fill an undo page. */
  readonly undoEntries: number;
  /** The most entries that overflow pages may hold, in all groups together; 0 if undo does not grow. */
  readonly undoLimit: number;
  /** Whether a page that may have been used before is read before it is taken: its log has to go on from its LSN. */
  readonly readsFreePages: boolean;
  /** See `usesMysqlSemantics`. */
  readonly byManual: boolean;
  /** Whether a rollback ends at an undo entry that is not older than the one before: such a chain may be a cycle. */
  readonly checksUndoOrder: boolean;
  readonly cache: PageCache;
  /** The highest durable point the instance has heard of. */
  readonly vdl: Lsn;
  /** New read views stand here, or at the VDL if that is higher. */
  readonly readable: Lsn;
  readonly sessions: SortedMap<SessionId, Session>;
  /** Sessions that wait, in the order they began to. */
  readonly waiting: readonly SessionId[];
  readonly locks: SortedMap<string, RowLock>;
  readonly history: CommitHistory;
  readonly nextTxn: TxnId;
  readonly nextAge: number;
  /** Free pages by group, as far as space maps have been read; -1 where one has not. */
  readonly free: readonly number[];
  /** The undo page in use, by group. */
  readonly undoPages: SortedMap<number, PageNo>;
  /** Undo pages that purge has to empty, the oldest first. */
  readonly fullUndo: readonly FullUndoPage[];
  /** Entries in overflow pages, in all groups together. */
  readonly undoOverflow: number;
  /** How far purge has come in the first of them it could empty. */
  readonly purging: { readonly page: PageNo; readonly slot: number } | null;
  /** Trees of dropped tables, whose pages purge has to give back. */
  readonly dropped: readonly DroppedTree[];
  /** Whose records are about to be stamped. */
  readonly issuing: SessionId | null;
}

export interface DatabaseOptions extends VolumeLayout {
  /** Pages the buffer cache holds; at least 16, so that one mini-transaction always fits. */
  readonly cacheCapacityPages: number;
  /** See `PageCache`. */
  readonly evictsAsPrinted?: boolean;
  readonly checksUndoOrder?: boolean;
  /** How many groups the volume may grow to; without it, it stays as it is. */
  readonly maxGroups?: number;
  readonly undoEntries?: number;
  readonly undoLimit?: number;
  readonly readsFreePages?: boolean;
  readonly byManual?: boolean;
}

/** What an instance starts with. */
export interface DatabaseBootState {
  /** A number above every transaction of the volume's past: after a crash, the next LSN is one. */
  readonly nextTxn: TxnId;
  /** The VDL it opens at. */
  readonly vdl: Lsn;
  /** Pages known to be current, such as those of a volume just made; kept up to the cache's capacity. */
  readonly pages?: readonly Page[];
}

export const MIN_CACHE_PAGES = 16;

/** The memory of a writer that has just started. After a crash, call `recovered` before any session. */
export function openDatabase(options: DatabaseOptions, boot: DatabaseBootState): Database {
  const { groups, pagesPerGroup, cacheCapacityPages, evictsAsPrinted } = options;
  assert(cacheCapacityPages >= MIN_CACHE_PAGES, 'a buffer cache holds at least 16 pages');
  assert(pagesPerGroup > 5 && pagesPerGroup <= 32, 'a group has 6 to 32 pages');
  const warm = (boot.pages ?? []).slice(0, cacheCapacityPages);
  return {
    layout: { groups, pagesPerGroup },
    maxGroups: Math.max(groups, options.maxGroups ?? groups),
    undoEntries: options.undoEntries ?? UNDO_ENTRIES_PER_PAGE,
    undoLimit: options.undoLimit ?? 0,
    readsFreePages: options.readsFreePages ?? false,
    byManual: options.byManual ?? false,
    cache: warm.reduce(putPage, emptyCache(cacheCapacityPages, evictsAsPrinted)),
    checksUndoOrder: options.checksUndoOrder ?? false,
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
    fullUndo: [],
    undoOverflow: 0,
    purging: null,
    dropped: [],
    issuing: null,
  };
}

/** What a connection begins with, as in MySQL. */
export const DEFAULT_ISOLATION: IsolationLevel = 'repeatable-read';

/** Adds a connection, with `database` as its current one. */
export function openSession(db: Database, id: SessionId, database: string | null = null): Database {
  assert(get(db.sessions, id) === undefined, `session ${id} is already open`);
  return withSession(db, {
    id,
    database,
    isolation: DEFAULT_ISOLATION,
    lastId: 0,
    lockWaitS: null,
    txn: null,
    work: null,
    waiting: null,
    closing: false,
  });
}

/** Written out: a spread costs V8 twenty times as much. */
export const cloneDatabase = (db: Database): Mutable<Database> => ({
  layout: db.layout,
  maxGroups: db.maxGroups,
  undoEntries: db.undoEntries,
  undoLimit: db.undoLimit,
  readsFreePages: db.readsFreePages,
  byManual: db.byManual,
  checksUndoOrder: db.checksUndoOrder,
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
});

/** The database with some of its parts replaced: shorter than `cloneDatabase`, where it does not run for every row. */
export const databaseWith = (
  db: Database,
  overrides: Partial<Omit<Database, 'maxGroups'>>,
): Database => Object.assign(cloneDatabase(db), overrides);

/** The database with one session changed. */
export function withSession(db: Database, session: Session): Database {
  const next = cloneDatabase(db);
  next.sessions = put(db.sessions, session.id, session);
  return next;
}

/** A session that has to be open: without it the caller has lost count. */
export function sessionOf(db: Database, id: SessionId): Session {
  const session = get(db.sessions, id);
  if (session === undefined) throw new InvariantError(`session ${id} is not open`);
  return session;
}

/** Whether a session has a statement under way, so that `advance` may be called for it. */
export const hasActiveStatement = (db: Database, id: SessionId): boolean =>
  (get(db.sessions, id)?.work ?? null) !== null;

/** Starts a session's work on one statement. It may have only one at a time. */
export function submitStatement(db: Database, id: SessionId, statement: Statement): Database {
  const session = sessionOf(db, id);
  if (session.work !== null) throw new InvariantError(`session ${id} is still busy`);
  const savepoint = session.txn?.last ?? null;
  const work = { statement, phase: { kind: 'start' } as const, savepoint, commit: null };
  return withSession(db, sessionWith(session, { work }));
}

/** The session with its transaction, one that begins now if it has none. */
export function ensureTransaction(
  db: Database,
  session: Session,
  explicit: boolean,
): { readonly db: Database; readonly session: Session; readonly txn: Transaction } {
  if (session.txn !== null) return { db, session, txn: session.txn };
  const txn: Transaction = {
    id: null,
    age: db.nextAge,
    explicit,
    isolation: session.isolation,
    view: null,
    home: null,
    changes: 0,
    last: null,
    locks: null,
    savepoints: [],
    readOnly: false,
  };
  const opened = sessionWith(session, { txn });
  const next = databaseWith(db, { nextAge: db.nextAge + 1 });
  return { db: withSession(next, opened), session: opened, txn };
}

/** The session with its statement in another phase. */
export function withPhase(session: Session, phase: StatementPhase): Session {
  if (session.work === null) throw new InvariantError(`session ${session.id} is idle`);
  const { statement, savepoint, commit } = session.work;
  return sessionWith(session, { work: { statement, phase, savepoint, commit } });
}
