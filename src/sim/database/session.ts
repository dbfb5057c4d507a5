import type { Key, Lsn, PageNo, SessionId, TxnId, UndoPointer, Value } from './ids.ts';
import type { PlannedAssignment } from './reads/plan-set.ts';
import type { ReadState } from './reads/read.ts';
import type { ResultPlan, SortKey } from './reads/result-plan.ts';
import type { RowFilter } from './reads/row-filter.ts';
import type { KeyRange } from './reads/tree.ts';
import type { IsolationLevel, QueryResult, Statement } from './statements/statement.ts';
import type { Table } from './statements/table.ts';

/** Locks of one transaction, the latest first. */
interface HeldLock {
  readonly name: string;
  readonly before: HeldLock | null;
}

/** Where ROLLBACK TO leads back to. */
interface Savepoint {
  readonly name: string;
  /** The transaction's latest undo entry then. */
  readonly at: UndoPointer | null;
}

/** A session's open transaction, in the writer's memory only. */
export interface Transaction {
  /** Given with the first change; a transaction that only reads has none. */
  readonly id: TxnId | null;
  /** Order of beginning: of two transactions in a deadlock the one with the higher age goes. */
  readonly age: number;
  /** Begun by BEGIN, so it ends by COMMIT or ROLLBACK and not with the statement. */
  readonly explicit: boolean;
  /** The session's level when it began. */
  readonly isolation: IsolationLevel;
  /** REPEATABLE READ: the read view of all its SELECTs, taken by the first; null before. */
  readonly view: Lsn | null;
  /** The undo page of its first change, which will hold its end mark. */
  readonly home: PageNo | null;
  /** How many undo entries it has written. */
  readonly changes: number;
  /** The undo entry to take back first. */
  readonly last: UndoPointer | null;
  readonly locks: HeldLock | null;
  readonly savepoints: readonly Savepoint[];
  /** START TRANSACTION READ ONLY. */
  readonly readOnly: boolean;
}

/** A commit that is in the log: the reply to the client waits until the VDL has reached `lsn`. */
export interface CommitRef {
  readonly txn: TxnId;
  readonly lsn: Lsn;
}

/** Rows that are changed one by one. */
interface ChangePhase {
  readonly kind: 'change';
  readonly table: Table;
  readonly checks: readonly RowFilter[];
  /** What UPDATE sets; null for DELETE. */
  readonly set: readonly PlannedAssignment[] | null;
  readonly rest: KeyRange | null;
  readonly changed: number;
  /** Rows that had the new values already. */
  readonly same: number;
}

/** Where a statement stands. Each step to the next is one mini-transaction, or none. */
export type StatementPhase =
  | { readonly kind: 'start' }
  | { readonly kind: 'read'; readonly lsn: Lsn; readonly read: ReadState }
  | {
      readonly kind: 'insert';
      readonly table: Table;
      readonly rows: readonly (readonly Value[])[];
      readonly onDuplicate: readonly PlannedAssignment[] | 'ignore' | 'replace';
      readonly next: number;
      /** Rows left out: their keys were there, or the values of ON DUPLICATE KEY UPDATE. */
      readonly skipped: number;
      /** Rows that it updated. */
      readonly updated: number;
      /** The first number that AUTO_INCREMENT gave. */
      readonly firstId: number | null;
    }
  | ChangePhase
  /** An UPDATE or DELETE with ORDER BY or LIMIT finds its rows first. */
  | {
      readonly kind: 'pick';
      readonly order: readonly SortKey[];
      readonly limit: number | null;
      readonly found: readonly (readonly Value[])[];
      readonly rest: KeyRange | null;
      readonly onward: ChangePhase;
    }
  /** A SELECT that locks what it finds. */
  | {
      readonly kind: 'lock';
      readonly table: Table;
      readonly checks: readonly RowFilter[];
      readonly answer: ResultPlan;
      readonly found: readonly (readonly Value[])[];
      readonly rest: KeyRange | null;
    }
  | { readonly kind: 'commit'; readonly onward: StatementPhase }
  | {
      readonly kind: 'undo';
      /** The `nth` of the undo entry that was handled last. */
      readonly lastNth?: number;
      /** Undo entries after this one are taken back. */
      readonly to: UndoPointer | null;
      /** The transaction ends with it; otherwise only the statement is undone. */
      readonly whole: boolean;
      readonly onward: StatementPhase;
    }
  | { readonly kind: 'reply'; readonly result: QueryResult }
  | { readonly kind: 'fail'; readonly problem: string };

export interface ActiveStatement {
  readonly statement: Statement;
  readonly phase: StatementPhase;
  /** The transaction's latest undo entry when the statement began: where its failure leads back to. */
  readonly savepoint: UndoPointer | null;
  readonly commit: CommitRef | null;
}

/** What a session waits for, and who is in the way. */
export type SessionWait =
  | {
      readonly reason: 'row-lock';
      readonly lock: string;
      readonly table: string;
      readonly key: Key;
      readonly holder: SessionId;
    }
  | { readonly reason: 'undo-full'; readonly group: number }
  /** No free page is left in the `groups` that the volume has: one more has to be appended. */
  | { readonly reason: 'volume-growth'; readonly groups: number }
  | {
      readonly reason: 'cache-full';
      /** How many pages need room. */
      readonly pages: number;
      /** Pages that the next step needs as well, so they may not make that room. */
      readonly keep: readonly PageNo[];
    };

interface WaitState {
  readonly wait: SessionWait;
  /** The cause is gone: the session may go on. */
  readonly over: boolean;
  /** When it gives up waiting for a row. */
  readonly untilUs?: number;
}

export interface Session {
  readonly id: SessionId;
  readonly database: string | null;
  /** What transactions that begin from now on get. */
  readonly isolation: IsolationLevel;
  /** What LAST_INSERT_ID() is; 0 before AUTO_INCREMENT has given a number. */
  readonly lastId: number;
  /** Its `innodb_lock_wait_timeout`; null until it sets one. */
  readonly lockWaitS: number | null;
  readonly txn: Transaction | null;
  readonly work: ActiveStatement | null;
  readonly waiting: WaitState | null;
  /** The session goes away with its present work. */
  readonly closing: boolean;
}

/** A part that is replaced, or the old one: unlike `??` it lets null through. */
const definedOr = <T>(value: T | undefined, fallback: T): T =>
  value === undefined ? fallback : value;

/**
 * The session with some of its parts replaced. Written out, because an object spread costs some twenty
 * times as much and this runs several times for every row.
 */
export function sessionWith(session: Session, overrides: Partial<Omit<Session, 'id'>>): Session {
  return {
    id: session.id,
    database: definedOr(overrides.database, session.database),
    isolation: definedOr(overrides.isolation, session.isolation),
    lastId: definedOr(overrides.lastId, session.lastId),
    lockWaitS: definedOr(overrides.lockWaitS, session.lockWaitS),
    txn: definedOr(overrides.txn, session.txn),
    work: definedOr(overrides.work, session.work),
    waiting: definedOr(overrides.waiting, session.waiting),
    closing: definedOr(overrides.closing, session.closing),
  };
}

/** The transaction with some of its parts replaced. */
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
    last: definedOr(overrides.last, txn.last),
    locks: definedOr(overrides.locks, txn.locks),
    savepoints: definedOr(overrides.savepoints, txn.savepoints),
    readOnly: definedOr(overrides.readOnly, txn.readOnly),
  };
}
