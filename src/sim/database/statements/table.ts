import type { Key, PageNo, TxnId, Value } from '../ids.ts';
import type { ColumnType } from './column-type.ts';
import type { TableSchema } from './schema.ts';

/** A table's name; without a database it is looked up in the session's current one. */
export interface TableName {
  readonly database: string | null;
  readonly table: string;
}

export interface Column {
  readonly name: string;
  readonly type: ColumnType;
  readonly nullable: boolean;
  /** What a missing value becomes. */
  readonly default: Value;
  /** No DEFAULT and no NULL: every INSERT must give a value. */
  readonly required: boolean;
  /** A missing value becomes the time. */
  readonly stamps?: true;
  /** So does one that an UPDATE leaves out. */
  readonly renews?: true;
  /** AUTO_INCREMENT: a missing value becomes the next number of the table. */
  readonly counts?: true;
  readonly comment?: string;
  /** The ALTER TABLE that added it: who reads as of before does not see it. */
  readonly since?: TxnId;
}

/** How the values of a whole volume are compared, which its catalogue says. */
export interface ComparisonOptions {
  /**
   * Text is compared and values are converted as MySQL does it; without it by code unit and not at all, as in
   * volumes of engine 2.
   */
  readonly collated?: true;
  /** Days and times are compared as moments; without it as far as their columns have digits, as up to engine 5. */
  readonly exactTimes?: true;
}

/** A table as the catalogue page holds it. */
export interface Table extends ComparisonOptions {
  readonly name: string;
  readonly columns: readonly Column[];
  /** Index of the primary key in `columns`. */
  readonly key: number;
  /** Root page of its clustered B+tree; a split of the root keeps the number. */
  readonly root: PageNo;
  /**
   * The transaction that emptied the table, or made it anew under the name of a dropped one: who reads as
   * of before would take it for empty.
   */
  readonly since?: TxnId;
  readonly schema?: TableSchema;
  /** What AUTO_INCREMENT gives next. */
  readonly next?: number;
  readonly comment?: string;
}

export interface DatabaseEntry {
  readonly name: string;
  readonly tables: readonly Table[];
}

/** A tree that is no table's any more: its pages are given back once nobody can read them. */
export interface DroppedTree {
  readonly root: PageNo;
  /** Who dropped it. */
  readonly txn: TxnId;
}

/** A row's primary key; a key is never NULL. */
export const primaryKeyOf = (table: Table, values: readonly Value[]): Key => values[table.key] ?? 0;

/** Names are compared without regard to case. */
export const isSameName = (a: string, b: string): boolean =>
  a === b || a.toLowerCase() === b.toLowerCase();

/** Of one table. */
export const MAX_TABLE_COLUMNS = 32;

/** What a catalogue page has room for: so many of each in the whole volume. */
export const CATALOG_LIMITS = { databases: 16, tables: 32, columns: 200 } as const;
