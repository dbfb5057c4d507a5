import type { Value } from '../ids.ts';
import type { ColumnType } from './column-type.ts';
import type { TableName } from './table.ts';

/** What DEFAULT says: a value, or the time of the INSERT. */
export type DefaultValue = Value | { readonly is: 'now' };

export interface ColumnDefinition {
  readonly name: string;
  readonly type: ColumnType;
  readonly notNull: boolean;
  /** What DEFAULT says, if it is there. */
  readonly default?: DefaultValue | undefined;
  /** AUTO_INCREMENT. */
  readonly counts?: true;
  /** ON UPDATE CURRENT_TIMESTAMP. */
  readonly renews?: true;
  readonly comment?: string;
}

export interface CreateDatabase {
  readonly kind: 'create-database';
  readonly name: string;
  readonly ifMissing: boolean;
}

export interface CreateTable {
  readonly kind: 'create-table';
  readonly name: TableName;
  readonly columns: readonly ColumnDefinition[];
  readonly primaryKey: string;
  readonly ifMissing: boolean;
  /** Columns of the indexes asked for. There are none but the primary key's: the answer says so. */
  readonly indexes?: readonly (readonly string[])[];
  /** The collation asked for, where text here is compared otherwise: the answer says so. */
  readonly collate?: string;
  readonly comment?: string;
  /** What AUTO_INCREMENT begins with; 1 when it is left out. */
  readonly countsFrom?: number;
}

export interface AddedColumn extends ColumnDefinition {
  /** AFTER: it has to name the column that is the last until then. */
  readonly after?: string;
}

/** ALTER TABLE … ADD COLUMN. */
export interface AlterTable {
  readonly kind: 'alter-table';
  readonly name: TableName;
  readonly add: readonly AddedColumn[];
}

interface DropDatabase {
  readonly kind: 'drop-database';
  readonly name: string;
  /** IF EXISTS: without it there is nothing to do. */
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

/** What takes tables away, or their rows. */
export type DropOrTruncate = DropDatabase | DropTables | TruncateTable;

/** What changes the catalogue. */
export type DdlStatement = CreateDatabase | CreateTable | AlterTable | DropOrTruncate;

/** True for DDL: CREATE, ALTER, DROP and TRUNCATE. */
export const isDdlStatement = ({ kind }: { readonly kind: string }): boolean =>
  /^(?:create|alter|drop|truncate)-/.test(kind);

/** What only reads the catalogue. */
export type ShowStatement =
  | { readonly kind: 'show-databases'; readonly like?: string }
  | { readonly kind: 'show-tables'; readonly database?: string; readonly like?: string }
  /** DESCRIBE, and SHOW COLUMNS. */
  | { readonly kind: 'describe'; readonly table: TableName }
  | { readonly kind: 'show-create-table'; readonly table: TableName };
