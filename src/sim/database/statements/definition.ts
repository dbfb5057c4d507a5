import type { Value } from '../ids.ts';
import type { ColumnType } from './column-type.ts';
import type { Constraint, TableName } from './table.ts';

/** The value of a DEFAULT clause: a constant, CURRENT_TIMESTAMP or CURRENT_DATE. */
export type DefaultValue = Value | { readonly is: 'now' | 'today' };

export interface ColumnDefinition {
  readonly name: string;
  readonly type: ColumnType;
  readonly notNull: boolean;
  /** The value of the DEFAULT clause, if there is one. */
  readonly default?: DefaultValue | undefined;
  /** Set if the column is AUTO_INCREMENT. */
  readonly counts?: true;
  /** Set if the column has ON UPDATE CURRENT_TIMESTAMP. */
  readonly renews?: true;
  /** Set if the column is INVISIBLE. */
  readonly invisible?: true;
  /** The column's collation, which also names its character set. `_bin` inherits that set. */
  readonly collate?: string;
  readonly comment?: string;
}

interface AdaptedDefinition {
  /** Describes how the statement differs from the SQL that was typed. The result repeats them. */
  readonly warnings?: readonly string[];
}

export interface CreateDatabase extends AdaptedDefinition {
  readonly kind: 'create-database';
  readonly name: string;
  readonly ifMissing: boolean;
  /** The collation that the database's tables inherit, unless it is the default. */
  readonly collation?: string;
}

export interface CreateTable extends AdaptedDefinition {
  readonly kind: 'create-table';
  readonly name: TableName;
  readonly columns: readonly ColumnDefinition[];
  readonly primaryKey: string;
  readonly ifMissing: boolean;
  /** In statements from before engine 14, the columns of each index. See `TableKey`. */
  readonly indexes?: readonly (readonly string[])[];
  /** The collation that the table declares, or that its character set implies. */
  readonly collation?: string;
  /** The same in statements from before engine 14, if it differs from the simulated one. */
  readonly collate?: string;
  readonly comment?: string;
  /** The initial AUTO_INCREMENT value (default 1). */
  readonly countsFrom?: number;
  readonly constraints?: readonly Constraint[];
}

export interface AddedColumn extends ColumnDefinition {
  /**
   * The column named by AFTER. It must be the current last column, because columns can only be
   * appended.
   */
  readonly after?: string;
}

/** An ALTER TABLE that adds columns, or adds or drops constraints. */
export interface AlterTable extends AdaptedDefinition {
  readonly kind: 'alter-table';
  readonly name: TableName;
  readonly add: readonly AddedColumn[];
  /** In statements from before engine 14, the columns of the indexes, which must exist. */
  readonly keyColumns?: readonly string[];
  /** The constraints to add. */
  readonly constraints?: readonly Constraint[];
  /** The constraints to drop. The kind `unique` includes the indexes. */
  readonly drop?: readonly {
    readonly name: string;
    readonly kind?: Exclude<Constraint['kind'], 'index'>;
  }[];
}

interface DropDatabase {
  readonly kind: 'drop-database';
  readonly name: string;
  /** Set by IF EXISTS: a missing database is then not an error. */
  readonly ifThere: boolean;
}

interface DropTables {
  readonly kind: 'drop-table';
  readonly names: readonly TableName[];
  readonly ifThere: boolean;
}

interface TruncateTable {
  readonly kind: 'truncate-table';
  readonly name: TableName;
}

export type DropOrTruncate = DropDatabase | DropTables | TruncateTable;

/** A statement that modifies the catalog. */
export type DdlStatement = CreateDatabase | CreateTable | AlterTable | DropOrTruncate;

/** True for DDL: CREATE, ALTER, DROP and TRUNCATE. */
export const isDdlStatement = ({ kind }: { readonly kind: string }): boolean =>
  /^(?:create|alter|drop|truncate)-/.test(kind);

/** A statement that only reads the catalog. */
export type ShowStatement =
  | { readonly kind: 'show-databases'; readonly like?: string }
  | { readonly kind: 'show-tables'; readonly database?: string; readonly like?: string }
  /** DESCRIBE or SHOW COLUMNS. */
  | { readonly kind: 'describe'; readonly table: TableName }
  | { readonly kind: 'show-create-table'; readonly table: TableName };
