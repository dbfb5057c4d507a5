import type { Value } from '../ids.ts';
import type { DdlStatement, ShowStatement } from './definition.ts';
import type { RowSelection, Select } from './select.ts';
import type { SystemStatement } from './system.ts';
import type { TableName } from './table.ts';

/** What a statement gives for a column: a value, or one that is known only when it runs. */
export type ValueExpr = Value | { readonly is: 'default' | 'now' | 'today' | 'last-id' };

export type ArithmeticOperator = '+' | '-' | '*' | '/';

/** Arithmetic with values, the row's columns, and those that VALUES(…) names. */
export type ArithmeticExpr =
  | Value
  | { readonly of: string }
  | { readonly inserted: string }
  | {
      readonly op: ArithmeticOperator;
      readonly left: ArithmeticExpr;
      readonly right: ArithmeticExpr;
    };

/**
 * `column = value`, or `column = of + plus`, where what is added may be a decimal, as text. VALUES(…) in
 * ON DUPLICATE KEY UPDATE is what would have been inserted.
 */
export type Assignment =
  | { readonly column: string; readonly value: ValueExpr }
  | { readonly column: string; readonly of: string; readonly plus: number | string }
  | { readonly column: string; readonly inserted: string }
  | { readonly column: string; readonly term: ArithmeticExpr };

/**
 * Which commits the SELECTs of one transaction see: those at its first SELECT, or at each one's own start.
 */
export type IsolationLevel = 'repeatable-read' | 'read-committed';

/** What reads at a replica wait for: nothing, their session's writes, or all commits before them. */
export type ReadConsistency = 'eventual' | 'session' | 'global';

/**
 * What a session may ask for: a closed tree, so that a run never depends on a parser's version.
 * Rows come in key order.
 */
export type Statement =
  | Select
  | Explain
  | DdlStatement
  | ShowStatement
  | SystemStatement
  | { readonly kind: 'use'; readonly database: string }
  | {
      readonly kind: 'insert';
      readonly table: TableName;
      /** null: the table's own order; missing trailing values take their default. */
      readonly columns: readonly string[] | null;
      readonly rows: readonly (readonly ValueExpr[])[];
      /** ON DUPLICATE KEY UPDATE; empty: a duplicate is an error. Or INSERT IGNORE, or REPLACE. */
      readonly onDuplicate: readonly Assignment[] | 'ignore' | 'replace';
    }
  | (RowSelection & { readonly kind: 'update'; readonly set: readonly Assignment[] })
  | (RowSelection & { readonly kind: 'delete' })
  | SelectValues
  | {
      readonly kind: 'begin';
      readonly readOnly?: true;
      /** WITH CONSISTENT SNAPSHOT: its read view is taken at once, not by the first SELECT. */
      readonly snapshot?: true;
    }
  /** SAVEPOINT, ROLLBACK TO and RELEASE SAVEPOINT. */
  | { readonly kind: 'savepoint' | 'rollback-to' | 'release-savepoint'; readonly name: string }
  /** SET SESSION TRANSACTION ISOLATION LEVEL: for the session's next transactions. */
  | { readonly kind: 'set-isolation'; readonly level: IsolationLevel }
  /** SET aurora_replica_read_consistency: a replica forwards the session's writes, unless it is empty. */
  | { readonly kind: 'set-consistency'; readonly level: ReadConsistency | '' }
  /** SET aurora_read_replica_read_committed: lets the session use READ COMMITTED on a replica. */
  | { readonly kind: 'set-read-committed'; readonly on: boolean }
  /** SET innodb_lock_wait_timeout. */
  | { readonly kind: 'set-lock-wait'; readonly seconds: number }
  | { readonly kind: 'commit' }
  | { readonly kind: 'rollback' };

/** SELECT without a table. */
export interface SelectValues {
  readonly kind: 'values';
  readonly columns: readonly {
    readonly value: ValueExpr | { readonly is: 'database' };
    readonly as: string;
  }[];
}

/** Asks which pages another statement would look at, without doing it. */
export interface Explain {
  readonly kind: 'explain';
  readonly of: Extract<Statement, { readonly kind: 'select' | 'update' | 'delete' }>;
}

/** What a finished statement answers. */
export type QueryResult =
  | {
      readonly kind: 'rows';
      readonly columns: readonly string[];
      readonly rows: readonly (readonly Value[])[];
    }
  | {
      readonly kind: 'done';
      readonly changed: number;
      readonly says: string;
      /** A SET was accepted but has no effect. */
      readonly ignored?: true;
    };
