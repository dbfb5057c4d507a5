import type { Mutable } from '../engine/mutable.ts';
import type { Micros } from '../engine/time.ts';
import type { Key, Lsn, PageNo, Row, SessionId, TxnId, UndoPointer, Value } from './ids.ts';
import type { ReadState } from './reads/read.ts';
import type { ResultPlan, SortKey } from './reads/result-plan.ts';
import type { RowFilter } from './reads/row-filter.ts';
import type { PlannedAssignment } from './reads/set-expression.ts';
import type { KeyRange } from './reads/tree.ts';
import type { SortedMap } from './sorted-map.ts';
import type { ErrorCode, IsolationLevel, QueryResult, Statement } from './statements/statement.ts';
import type { Table } from './statements/table.ts';

/** A linked list of a transaction's locks, newest first. */
interface HeldLock {
  readonly name: string;
  readonly before: HeldLock | null;
}

/** Shared or exclusive. */
export type LockMode = 'S' | 'X';

/** What InnoDB would store for a transaction's locks. See `transactions/lock-ledger.ts`. */
export interface LockLedger {
  /** One entry per lock structure. */
  readonly structures: readonly string[];
  /** The types of lock that the transaction has on each row, by lock name. */
  readonly rows: SortedMap<string, readonly string[]>;
}

/** The keys of a table from `from` up to, but not including, `to`. A null bound is unlimited. */
interface KeyGap {
  readonly root: PageNo;
  readonly from: Key | null;
  readonly to: Key | null;
}

/** A position in a transaction that ROLLBACK TO can return to. */
interface Savepoint {
  readonly name: string;
  /** The transaction's latest undo entry when the savepoint was created. */
  readonly at: UndoPointer | null;
  /** True if the transaction had not used a table yet, so ROLLBACK TO also releases its locks. */
  readonly isAtStart: boolean;
}

/** A session's open transaction. This state exists only in the writer's memory. */
export interface Transaction {
  /** Assigned at the first change, so it is null for a transaction that has only read. */
  readonly id: TxnId | null;
  /**
   * A sequence number in start order. In a deadlock that InnoDB's rules do not decide, the
   * transaction with the highest value (the youngest) is rolled back.
   */
  readonly age: number;
  /** True if the transaction was started with BEGIN, and false for an autocommit transaction. */
  readonly explicit: boolean;
  /** The session's isolation level when the transaction began. */
  readonly isolation: IsolationLevel;
  /**
   * At REPEATABLE READ, the LSN of the read view that all of the transaction's SELECTs share. Null
   * until that view is created.
   */
  readonly view: Lsn | null;
  /** The undo page of the transaction's first change. Its end mark is written to the same page. */
  readonly home: PageNo | null;
  /** The number of undo entries that the transaction has written. */
  readonly changes: number;
  /** The number of those changes that have been rolled back under InnoDB's locking rules. */
  readonly undone: number;
  /** The latest undo entry, where a rollback starts. */
  readonly last: UndoPointer | null;
  readonly locks: HeldLock | null;
  /** Null until the transaction runs a statement under InnoDB's locking rules. */
  readonly ledger: LockLedger | null;
  /** The roots of the tables that it has used, and its locked gaps. See `refused-waits.ts`. */
  readonly tables: readonly PageNo[];
  readonly gaps: readonly KeyGap[];
  /** True if the transaction has taken a read view, at either isolation level. */
  readonly hasRead: boolean;
  readonly savepoints: readonly Savepoint[];
  /** True if the transaction began with START TRANSACTION READ ONLY. */
  readonly readOnly: boolean;
}

/** A logged commit. The reply to the client is delayed until the VDL reaches `lsn`. */
export interface CommitRef {
  readonly txn: TxnId;
  readonly lsn: Lsn;
}

/** A commit whose client gets no reply until it is durable (SIGMOD'17 §4.2.2). */
export interface WaitingCommit extends CommitRef {
  /** Null for a transaction of raw redo records, which has no connection. */
  readonly session: SessionId | null;
  readonly sinceUs: Micros;
  readonly result: QueryResult | null;
  /** See Aurora's `QueryReply.endsTransaction`. */
  readonly endsTransaction?: boolean;
}

/** The phase in which an UPDATE or DELETE changes rows one at a time. */
export interface ChangePhase {
  readonly kind: 'change';
  readonly table: Table;
  readonly checks: readonly RowFilter[];
  /** The assignments of an UPDATE, or null for a DELETE. */
  readonly set: readonly PlannedAssignment[] | null;
  readonly rest: KeyRange | null;
  readonly changed: number;
  /** The number of matched rows that already had the new values. */
  readonly same: number;
}

/** An UPDATE or DELETE with ORDER BY or LIMIT collects its rows before it changes them. */
export interface CollectPhase {
  readonly kind: 'collect';
  readonly order: readonly SortKey[];
  readonly limit: number | null;
  readonly found: readonly (readonly Value[])[];
  readonly rest: KeyRange | null;
  readonly nextPhase: ChangePhase;
}

/** A locking SELECT, which locks each row that it finds. */
export interface LockPhase {
  readonly kind: 'lock';
  readonly table: Table;
  readonly checks: readonly RowFilter[];
  readonly answer: ResultPlan;
  readonly found: readonly (readonly Value[])[];
  readonly rest: KeyRange | null;
}

/** Under InnoDB's locking rules, this phase scans and locks rows on behalf of `nextPhase`. */
export interface ScanPhase {
  readonly kind: 'scan';
  readonly table: Table;
  readonly checks: readonly RowFilter[];
  /** The key ranges left to scan, in scan order. */
  readonly ranges: readonly KeyRange[];
  /** Where the scan continues in the first range, or null if it is at the start. */
  readonly cursor: { readonly key: Key; readonly isOpen: boolean } | null;
  readonly descending: boolean;
  readonly mode: LockMode;
  /** True if a row that does not match stays locked even at READ COMMITTED. */
  readonly keepsUnmatched: boolean;
  /** True if, at READ COMMITTED, it skips a locked row whose committed version does not match. */
  readonly semiConsistent: boolean;
  /** True for an UPDATE that sets a column without reading it, so it cannot compare the values. */
  readonly isBlindWrite: boolean;
  /** The number of further matching rows after which the scan stops, or null for no limit. */
  readonly remaining: number | null;
  /** Accumulates the rows that were found or changed. It has no key range left to scan itself. */
  readonly nextPhase: ChangePhase | CollectPhase | LockPhase;
}

/** Why a constraint refuses a row. */
export interface Violation {
  readonly problem: string;
  /** MySQL's error number. Without one, even INSERT IGNORE fails. */
  readonly error?: number;
}

/** The values of some columns, which stand for the entry that InnoDB would have in an index. */
export interface IndexEntry {
  readonly table: Table;
  readonly columns: readonly number[];
  readonly values: readonly Value[];
  readonly prefixLengths?: readonly number[] | undefined;
}

/** An entry to lock, and what follows if the table has a row with it, or has none. */
export interface Lookup extends IndexEntry {
  readonly mode: 'S' | 'X';
  /** The key of a row that does not count. */
  readonly except?: Key;
  readonly ifFound?: Violation | undefined;
  readonly ifMissing?: Violation;
}

/** The rows of a table that a statement has scanned, and the range that it has yet to. */
export interface ScannedRows {
  readonly rows: SortedMap<Key, Row>;
  readonly rest: KeyRange | null;
}

/** The execution state of a statement. Each transition issues at most one mini-transaction. */
export type StatementPhase =
  | { readonly kind: 'start' }
  | { readonly kind: 'read'; readonly lsn: Lsn; readonly read: ReadState }
  | {
      readonly kind: 'insert';
      readonly table: Table;
      readonly rows: readonly (readonly Value[])[];
      readonly onDuplicate: readonly PlannedAssignment[] | 'ignore' | 'replace';
      readonly next: number;
      /**
       * The number of rows skipped, either as ignored duplicates or because ON DUPLICATE KEY UPDATE
       * changed nothing.
       */
      readonly skipped: number;
      /** The number of existing rows that the statement updated. */
      readonly updated: number;
      /** The first AUTO_INCREMENT value that the statement generated. */
      readonly firstId: number | null;
      /** Set if rows with the key 0 get their AUTO_INCREMENT value only when their turn comes. */
      readonly ids?: {
        /** The reserved values that are left, up to but not including `end`. */
        readonly next: number;
        readonly end: number;
        /** The rows that have been tried since the first reservation. */
        readonly rowsTried: number;
        /** The index of the last row that got a value. */
        readonly assignedAt?: number;
      };
    }
  | ChangePhase
  | CollectPhase
  | LockPhase
  | ScanPhase
  /** Scans a table for a constraint, and then repeats `nextPhase`. */
  | (Lookup & {
      readonly kind: 'lookup';
      readonly name: string;
      readonly found: readonly Row[];
      readonly rest: KeyRange;
      readonly nextPhase: StatementPhase;
    })
  | { readonly kind: 'commit'; readonly nextPhase: StatementPhase }
  | {
      readonly kind: 'undo';
      /** The sequence number (`nth`) of the undo entry that was rolled back last. */
      readonly lastNth?: number;
      /** The undo entries after this one are rolled back. Null rolls back all of them. */
      readonly to: UndoPointer | null;
      /** True if the rollback ends the transaction, and false for a partial rollback. */
      readonly endsTransaction: boolean;
      readonly nextPhase: StatementPhase;
    }
  | { readonly kind: 'reply'; readonly result: QueryResult }
  | { readonly kind: 'fail'; readonly problem: string; readonly code?: ErrorCode };

export type PhaseOf<K extends StatementPhase['kind']> = Extract<
  StatementPhase,
  { readonly kind: K }
>;

export interface ActiveStatement {
  readonly statement: Statement;
  readonly phase: StatementPhase;
  /**
   * The transaction's latest undo entry when the statement began. If the statement fails, it is
   * rolled back to this point.
   */
  readonly savepoint: UndoPointer | null;
  readonly commit: CommitRef | null;
}

export type SessionWait =
  | {
      readonly reason: 'row-lock';
      readonly lock: string;
      readonly table: string;
      /** The key as a query would show it. */
      readonly key: Key;
      /** The session that blocked the request when the wait began. */
      readonly holder: SessionId;
      readonly shared: boolean;
    }
  /** The statement's result depends on the commit at `lsn`, which is above the VDL. */
  | { readonly reason: 'durability'; readonly lsn: Lsn }
  | { readonly reason: 'undo-full'; readonly group: number }
  /** The volume's `groups` protection groups have no free page, so another group must be added. */
  | { readonly reason: 'volume-growth'; readonly groups: number }
  | {
      readonly reason: 'cache-full';
      /** The number of pages that must fit into the cache. */
      readonly pages: number;
      /** The pages that the next step also needs, which must not be evicted. */
      readonly keep: readonly PageNo[];
    };

interface WaitState {
  readonly wait: SessionWait;
  /** True once the wait has ended and the session can resume. */
  readonly over: boolean;
  /** The time at which a row lock wait times out. */
  readonly untilUs?: number;
}

export interface Session {
  readonly id: SessionId;
  readonly database: string | null;
  /** The isolation level for the session's future transactions. */
  readonly isolation: IsolationLevel;
  /** The value of LAST_INSERT_ID(), or 0 if no AUTO_INCREMENT value has been generated. */
  readonly lastId: number;
  /** The session's `innodb_lock_wait_timeout` in seconds, or null if it has not been set. */
  readonly lockWaitS: number | null;
  /** Which constraints the session's writes obey. See the statement `set-foreign-key-checks`. */
  readonly checks: 'all' | 'no-foreign-keys' | 'import' | 'none';
  /** The rows that each lookup has found, since the statement began or last wrote a row. */
  readonly lookups: Readonly<Record<string, readonly Row[]>> | null;
  /** By each table's root. See `transactions/scanned-rows.ts`. */
  readonly scans: Readonly<Record<PageNo, ScannedRows>> | null;
  readonly txn: Transaction | null;
  readonly work: ActiveStatement | null;
  readonly waiting: WaitState | null;
  /** When the latest statement started, and when the open transaction did. */
  readonly statementUs: number;
  readonly txnUs: number;
  /** True if the session is removed when its current statement ends. */
  readonly closing: boolean;
}

/** Returns `value` unless it is undefined. Unlike `??`, this preserves null. */
const definedOr = <T>(value: T | undefined, fallback: T): T =>
  value === undefined ? fallback : value;

/** Copies a session field by field (see `Mutable`). */
export const cloneSession = (session: Session): Mutable<Session> => ({
  id: session.id,
  database: session.database,
  isolation: session.isolation,
  lastId: session.lastId,
  lockWaitS: session.lockWaitS,
  checks: session.checks,
  lookups: session.lookups,
  scans: session.scans,
  txn: session.txn,
  work: session.work,
  waiting: session.waiting,
  statementUs: session.statementUs,
  txnUs: session.txnUs,
  closing: session.closing,
});

/** Returns a copy of the session with the given fields replaced. */
export const sessionWith = (session: Session, overrides: Partial<Omit<Session, 'id'>>): Session =>
  Object.assign(cloneSession(session), overrides);

export function withWork(session: Session, work: ActiveStatement | null): Session {
  const next = cloneSession(session);
  next.work = work;
  return next;
}

export function withTransaction(session: Session, txn: Transaction | null): Session {
  const next = cloneSession(session);
  next.txn = txn;
  return next;
}

/** Returns a copy of the transaction with the given fields replaced. */
export function transactionWith(
  txn: Transaction,
  overrides: Partial<Omit<Transaction, 'age' | 'explicit' | 'isolation'>>,
): Transaction {
  return {
    id: definedOr(overrides.id, txn.id),
    age: txn.age,
    explicit: txn.explicit,
    isolation: txn.isolation,
    view: definedOr(overrides.view, txn.view),
    home: definedOr(overrides.home, txn.home),
    changes: definedOr(overrides.changes, txn.changes),
    undone: definedOr(overrides.undone, txn.undone),
    last: definedOr(overrides.last, txn.last),
    locks: definedOr(overrides.locks, txn.locks),
    ledger: definedOr(overrides.ledger, txn.ledger),
    tables: definedOr(overrides.tables, txn.tables),
    gaps: definedOr(overrides.gaps, txn.gaps),
    hasRead: definedOr(overrides.hasRead, txn.hasRead),
    savepoints: definedOr(overrides.savepoints, txn.savepoints),
    readOnly: definedOr(overrides.readOnly, txn.readOnly),
  };
}
