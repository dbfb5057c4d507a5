import { DIGITS_COLLATION } from '../collation/doubts.ts';
import { DEFAULT_COLLATION } from '../collation/families.ts';
import { type Collation, isCaseSensitive, toSortKey } from '../collation/sort-keys.ts';
import type { Key, PageNo, TableName, TxnId, Value } from '../ids.ts';
import { type ColumnType, isTextType } from './column-type.ts';
import type { TableSchema } from './schema.ts';
import type { WhereCondition } from './select.ts';

export type { TableName } from '../ids.ts';

export interface Column {
  readonly name: string;
  readonly type: ColumnType;
  readonly nullable: boolean;
  /** The stored value to use when an INSERT omits the column. */
  readonly default: Value;
  /** True if the column is NOT NULL and has no DEFAULT, so every INSERT must provide a value. */
  readonly required: boolean;
  /** DEFAULT CURRENT_TIMESTAMP: an INSERT that omits the column sets it to the current time. */
  readonly stamps?: true;
  /** ON UPDATE CURRENT_TIMESTAMP: an UPDATE that omits the column sets it to the current time. */
  readonly renews?: true;
  /** AUTO_INCREMENT: an INSERT that omits the column uses the table's next counter value. */
  readonly counts?: true;
  /** INVISIBLE: `SELECT *` and an INSERT without a column list leave the column out. */
  readonly invisible?: true;
  /** Under a case-sensitive collation, the column's text is compared by code unit. */
  readonly collate?: string;
  readonly comment?: string;
  /**
   * The ALTER TABLE transaction that added the column. The column is hidden from older read views.
   */
  readonly since?: TxnId;
}

/** Volume-wide rules for comparing values, stored in the catalog. */
export interface ComparisonOptions {
  /**
   * If set, text comparisons and type conversions follow MySQL. Otherwise, as in engine version 2,
   * text is compared by code unit and values are not converted.
   */
  readonly collated?: true;
  /**
   * If set, dates and times are compared at full precision. Otherwise, as in engine versions up to
   * 5, they are compared only at the column's precision.
   */
  readonly exactTimes?: true;
  /**
   * If set, the text primary keys of new tables follow the collation. Otherwise, as in engine
   * versions up to 6, they are compared by code unit.
   */
  readonly collatesKeys?: true;
  /** If set, as from engine 14, a statement gives MySQL's result or is refused. See `exact/`. */
  readonly exact?: true;
}

interface NamedConstraint {
  /** `PRIMARY` for a primary key that the rows are not stored by. */
  readonly name: string;
  /** The definition as SQL, without the name. It is empty if a column's type implies it. */
  readonly sql: string;
  /** An UPDATE checks the constraint only if it changes one of these columns. */
  readonly columns: readonly string[];
}

/** A key of the MySQL table. An `index` is not built, but it has a name, and can be referred to. */
export interface TableKey extends NamedConstraint {
  readonly kind: 'unique' | 'index';
  /** Set if the rows are stored by a column of this key, which is not the whole primary key. */
  readonly isStorageKey?: true;
  /** For each column, the number of leading characters that count, or 0 for all. */
  readonly prefixLengths?: readonly number[];
}

export interface Check extends NamedConstraint {
  readonly kind: 'check';
  /** The conditions under which the check is false. A check that yields NULL passes. */
  readonly violatedIf: readonly WhereCondition[];
  /** Replaces MySQL's error, if MySQL has no such check or it cannot be evaluated. */
  readonly refusal?: string;
  /** A row also passes if its text in the first column has this format. */
  readonly format?: 'json' | 'time' | 'digits' | 'ascii' | 'latin1' | 'utf8mb3';
  /** Set if the check stands in for a trigger. It applies to every such change, and to no other. */
  readonly on?: 'insert' | 'update' | 'delete';
  /** Set if the check stands in for a MySQL type or attribute that Redoscope lacks. */
  readonly isImplied?: true;
}

export interface ForeignKey extends NamedConstraint {
  readonly kind: 'foreign-key';
  readonly parent: TableName;
  readonly parentColumns: readonly string[];
  /** Set for an action that changes the child rows. A write that needs it fails with this reason. */
  readonly deleteRefusal?: string;
  readonly updateRefusal?: string;
}

/** A rule for a table's rows, beyond the primary key and the types of its columns. */
export type Constraint = TableKey | Check | ForeignKey;

export const isTableKey = (each: Constraint): each is TableKey =>
  each.kind === 'unique' || each.kind === 'index';

export const isStorageKey = (each: Constraint): each is TableKey => 'isStorageKey' in each;

/** True for the column that Redoscope adds to a table that has none to store its rows by. */
export const isRowId = ({ name, invisible }: Pick<Column, 'name' | 'invisible'>): boolean =>
  invisible === true && /^row_id(?:_\d+)?$/.test(name);

/** A table's entry in the catalog page. */
export interface Table extends ComparisonOptions {
  readonly name: string;
  readonly columns: readonly Column[];
  /** Index of the primary key in `columns`. */
  readonly key: number;
  /** Set if the rows are stored under the sort keys of a text primary key. See `collation/`. */
  readonly hasSortKeys?: Exclude<Collation, false>;
  /** Set once the table has had a text key that is not `isPlainKey`. Every lookup then scans it. */
  readonly hasOddKeys?: true;
  /** The collation that an added column inherits, unless it is the default. */
  readonly collation?: string;
  /**
   * The root page of the table's clustered B+tree. The page number stays the same when the root
   * splits.
   */
  readonly root: PageNo;
  /**
   * The transaction that truncated the table, or recreated it after a DROP. Older read views must
   * not read the table, because it would wrongly appear empty.
   */
  readonly since?: TxnId;
  /** The latest CREATE or ALTER. A transaction whose snapshot is older cannot use the table. */
  readonly definedBy?: TxnId;
  readonly schema?: TableSchema;
  /** The next AUTO_INCREMENT value. */
  readonly next?: number;
  readonly constraints?: readonly Constraint[];
  readonly comment?: string;
}

export interface DatabaseEntry {
  readonly name: string;
  readonly tables: readonly Table[];
  /** The collation that a new table inherits, unless it is the default. */
  readonly collation?: string;
}

/**
 * The B+tree of a dropped or truncated table. Its pages are freed once no read view can access
 * them.
 */
export interface DroppedTree {
  readonly root: PageNo;
  /** The transaction that dropped the tree. */
  readonly txn: TxnId;
}

/** Returns the key under which the B+tree stores a row. A primary key is never NULL. */
export function primaryKeyOf({ key, hasSortKeys }: Table, values: readonly Value[]): Key {
  const value = values[key] ?? 0;
  return hasSortKeys ? toSortKey(String(value), hasSortKeys) : value;
}

/** Compares SQL identifiers case-insensitively. */
export const isSameName = (a: string, b: string): boolean =>
  a === b || a.toLowerCase() === b.toLowerCase();

export const MAX_TABLE_COLUMNS = 32;

/** The capacity of the catalog page. Each limit applies to the volume as a whole. */
export const CATALOG_LIMITS = { databases: 16, tables: 32, columns: 200 } as const;

/**
 * A column whose MySQL type Redoscope lacks has a similar type, and an implied check whose name
 * ends in one of these labels. It behaves like the original only in some statements.
 */
export const ALL_STAND_INS = [
  'time',
  'year',
  'set',
  'json',
  'bit',
  'decimal',
  'digits',
  'date',
  'spatial',
  'generated',
] as const;

export type StandIn = (typeof ALL_STAND_INS)[number];

export function standInOf({ exact, constraints }: Table, column?: Column): StandIn | undefined {
  if (!exact || !constraints) return undefined;
  const names = constraints.flatMap((each) =>
    'isImplied' in each && each.columns[0] === column?.name ? each.name : [],
  );
  return ALL_STAND_INS.findLast((label) => names.some((name) => name.endsWith(`_${label}`)));
}

/** Returns how the column at index `at` is compared. */
export function collationOf(table: Table, at: number): Collation {
  const column = table.columns[at];
  if (column === undefined || !isTextType(column.type)) return false;
  if (table.exact)
    return /^(?:time|date|digits)$/.test(standInOf(table, column) ?? '')
      ? DIGITS_COLLATION
      : (column.collate?.toLowerCase() ?? DEFAULT_COLLATION);
  if (at === table.key) return table.hasSortKeys !== undefined;
  return table.collated === true && !isCaseSensitive(column.collate);
}
