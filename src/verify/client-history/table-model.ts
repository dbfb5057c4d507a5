import type { Key, Value } from '../../sim/database/ids.ts';
import type { ColumnDefinition, CreateTable } from '../../sim/database/statements/definition.ts';
import type { ValueExpr } from '../../sim/database/statements/statement.ts';
import type { TableName } from '../../sim/database/statements/table.ts';
import type { VolumeSpec } from '../../sim/database/volume.ts';
import { type CommittedChange, type ModelCell, RowHistory } from './row-history.ts';

const INTEGER_TYPES = ['tinyint', 'smallint', 'mediumint', 'int', 'bigint'];

/** The value that a column stores for a literal; unknown wherever the database would convert or generate it. */
export function toStoredCell(column: ColumnDefinition, literal: ValueExpr | undefined): ModelCell {
  const value = literal === undefined ? (column.default ?? null) : literal;
  const { type } = column;
  if (column.counts && !value) return undefined;
  if (INTEGER_TYPES.includes(type.kind))
    return cellIfExact(column, value, Number.isSafeInteger(value));
  if (type.kind !== 'varchar' && type.kind !== 'text') return undefined;
  const fits = typeof value === 'string' && (type.kind === 'text' || value.length <= type.length);
  return cellIfExact(column, value, fits);
}

const cellIfExact = (
  { notNull }: ColumnDefinition,
  value: ValueExpr,
  isExact: boolean,
): ModelCell => (isExact || (value === null && !notNull) ? (value as Value) : undefined);

/** The rows that a statement may have touched, or did return: a list of keys, or a test. */
export type KeySet = readonly Key[] | ((key: Key) => boolean);

export const hasKey = (keys: KeySet, key: Key): boolean =>
  typeof keys === 'function' ? keys(key) : keys.includes(key);

/** A table as its CREATE TABLE describes it. Columns that ALTER TABLE appends are ignored. */
export class TableModel {
  readonly name: string;
  readonly columns: readonly ColumnDefinition[];
  readonly keyColumn: number;
  readonly #rows = new Map<Key, RowHistory>();
  /** Commits without a list of keys. They also apply to rows that are first mentioned later. */
  readonly #rangeCommits: { readonly keys: KeySet; readonly commit: CommittedChange }[] = [];

  constructor({ name, columns, primaryKey }: CreateTable) {
    this.name = name.table;
    this.columns = columns;
    this.keyColumn = this.columnIndex(primaryKey);
  }

  /** -1 for a column that the model does not have. */
  columnIndex(name: string): number {
    const lowerName = name.toLowerCase();
    return this.columns.findIndex((column) => column.name.toLowerCase() === lowerName);
  }

  /** The key that a literal stands for, unless it would be converted or generated. */
  keyOf(literal: ValueExpr | undefined): Key | undefined {
    const column = this.columns[this.keyColumn];
    return (column && toStoredCell(column, literal)) ?? undefined;
  }

  /** Adds the rows that the scenario starts with; false if a key cannot be modeled. */
  load(rows: readonly (readonly Value[])[]): boolean {
    for (const values of rows) {
      const key = this.keyOf(values[this.keyColumn]);
      if (key === undefined) return false;
      const cells = this.columns.map((column, i) => toStoredCell(column, values[i]));
      this.#rows.set(key, new RowHistory(this.name, key, cells));
    }
    return true;
  }

  row(key: Key): RowHistory {
    const existing = this.#rows.get(key);
    if (existing) return existing;
    const row = new RowHistory(this.name, key, null);
    for (const { keys, commit } of this.#rangeCommits) if (hasKey(keys, key)) row.add(commit);
    this.#rows.set(key, row);
    return row;
  }

  /** The listed rows, or those mentioned so far that pass the test. */
  rows(keys: KeySet): readonly RowHistory[] {
    if (typeof keys !== 'function') return keys.map((key) => this.row(key));
    const rows: RowHistory[] = [];
    for (const row of this.#rows.values()) if (keys(row.key)) rows.push(row);
    return rows;
  }

  commit(keys: KeySet, commit: CommittedChange): void {
    for (const row of this.rows(keys)) row.add(commit);
    if (typeof keys === 'function') this.#rangeCommits.push({ keys, commit });
  }
}

/**
 * The tables that can be judged, by name alone: a client cannot be sure of its current database after a reconnect.
 * A name that could mean two tables, in two databases or one after the other, is given up for the rest of the run.
 */
export class TableRegistry {
  readonly #byName = new Map<string, TableModel | null>();

  constructor({ databases }: VolumeSpec) {
    for (const { create, rows } of databases.flatMap(({ tables }) => tables)) {
      this.onCreateSent(create);
      if (!this.find(create.name)?.load(rows)) this.stopTracking(create.name);
    }
  }

  find(name: TableName): TableModel | null {
    return this.#byName.get(tableKey(name)) ?? null;
  }

  /** Called when the statement is sent, because other sessions can use the table before the reply arrives. */
  onCreateSent(create: CreateTable): void {
    const id = tableKey(create.name);
    this.#byName.set(id, this.#byName.has(id) ? null : new TableModel(create));
  }

  /** The statement has failed, so the name is free again, unless it was given up. */
  onCreateFailed({ name }: CreateTable): void {
    if (this.find(name)) this.#byName.delete(tableKey(name));
  }

  stopTracking(name: TableName): void {
    this.#byName.set(tableKey(name), null);
  }
}

const tableKey = ({ table }: TableName): string => table.toLowerCase();
