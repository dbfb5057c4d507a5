import type { Key, Value } from '../../sim/database/ids.ts';
import type {
  AlterTable,
  ColumnDefinition,
  CreateTable,
} from '../../sim/database/statements/definition.ts';
import type { ValueExpr } from '../../sim/database/statements/statement.ts';
import type { TableName } from '../../sim/database/statements/table.ts';
import type { VolumeSpec } from '../../sim/database/volume.ts';
import { collationKey } from '../oracle/collation.ts';
import { type CommittedChange, type ModelCell, RowHistory } from './row-history.ts';

const INTEGER_TYPES = ['tinyint', 'smallint', 'mediumint', 'int', 'bigint'];

/**
 * Returns the value that a column stores for a literal, or undefined if the database would convert
 * or generate the value.
 */
export function toStoredCell(column: ColumnDefinition, literal: ValueExpr | undefined): ModelCell {
  const value = literal === undefined ? (column.default ?? null) : literal;
  const { type } = column;
  if (column.counts && !value) return undefined;
  if (INTEGER_TYPES.includes(type.kind) && !('zerofill' in type))
    return cellIfExact(column, value, Number.isSafeInteger(value));
  if ((type.kind !== 'varchar' && type.kind !== 'text') || 'members' in type) return undefined;
  const fits = typeof value === 'string' && (type.kind === 'text' || value.length <= type.length);
  return cellIfExact(column, value, fits);
}

const cellIfExact = (
  { notNull }: ColumnDefinition,
  value: ValueExpr,
  isExact: boolean,
): ModelCell => (isExact || (value === null && !notNull) ? (value as Value) : undefined);

const addsUniqueKey = ({ constraints = [] }: CreateTable | AlterTable): boolean =>
  constraints.some(({ kind }) => kind === 'unique');

export type KeySet = readonly Key[] | ((key: Key) => boolean);

export const hasKey = (keys: KeySet, key: Key): boolean =>
  typeof keys === 'function' ? keys(key) : keys.includes(key);

/**
 * The checker's model of a table: its columns from CREATE TABLE and the history of each row.
 * Columns added by ALTER TABLE are ignored.
 */
export class TableModel {
  readonly name: string;
  readonly columns: readonly ColumnDefinition[];
  readonly keyColumn: number;
  readonly #rows = new Map<Key, RowHistory>();
  /**
   * Commits whose keys are given by a predicate. They are also applied to rows that the checker
   * first encounters later.
   */
  readonly #rangeCommits: { readonly keys: KeySet; readonly commit: CommittedChange }[] = [];

  readonly #collatesKeys: boolean;
  /** True if a new row may conflict with a row that has another primary key. */
  mayHaveUniqueKeys: boolean;

  constructor(create: CreateTable, collatesKeys: boolean) {
    const { name, columns, primaryKey, collate = '' } = create;
    this.mayHaveUniqueKeys = addsUniqueKey(create);
    this.name = name.table;
    // The database respells JSON, so its values are not modeled, like those of a DOUBLE.
    const isJson = (column: string) =>
      create.constraints?.some((each) => each.name.endsWith(`_${column}_json`));
    this.columns = columns.map((each) =>
      isJson(each.name) ? { ...each, type: { kind: 'double' } } : each,
    );
    this.keyColumn = this.columnIndex(primaryKey);
    this.#collatesKeys =
      collatesKeys && !/_bin|_cs|binary/i.test(columns[this.keyColumn]?.collate ?? collate);
  }

  /** Returns the index of a column, or -1 if the model has no such column. */
  columnIndex(name: string): number {
    const lowerName = name.toLowerCase();
    return this.columns.findIndex((column) => column.name.toLowerCase() === lowerName);
  }

  /** Returns a form of the key that JavaScript's operators compare as the database would. */
  comparable(key: Key): Key {
    return this.#collatesKeys && typeof key === 'string' ? collationKey(key) : key;
  }

  /**
   * Returns the primary key for a literal, or undefined if the database would convert or generate
   * the key. Equal text keys are returned in the spelling that the checker saw first.
   */
  keyOf(literal: ValueExpr | undefined): Key | undefined {
    const column = this.columns[this.keyColumn];
    const key = (column && toStoredCell(column, literal)) ?? undefined;
    return typeof key === 'string' ? this.row(key).key : key;
  }

  /** Adds the scenario's initial rows. Returns false if a key cannot be modeled. */
  load(rows: readonly (readonly Value[])[]): boolean {
    for (const values of rows) {
      const cells = this.columns.map((column, i) => toStoredCell(column, values[i]));
      const key = cells[this.keyColumn] ?? null;
      if (key === null || this.#rows.has(this.comparable(key))) return false;
      this.#rows.set(this.comparable(key), new RowHistory(this.name, key, cells));
    }
    return true;
  }

  row(key: Key): RowHistory {
    const existing = this.#rows.get(this.comparable(key));
    if (existing) return existing;
    const row = new RowHistory(this.name, key, null);
    for (const { keys, commit } of this.#rangeCommits) if (hasKey(keys, key)) row.add(commit);
    this.#rows.set(this.comparable(key), row);
    return row;
  }

  /**
   * Returns the histories of the listed keys or, for a predicate, of the matching rows encountered
   * so far.
   */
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
 * The tables that the checker tracks. They are keyed by table name alone, because a client's
 * current database is uncertain after a reconnect. If a name could refer to two tables (in
 * different databases, or after the table is recreated), the checker stops tracking it for the rest
 * of the run.
 */
export class TableRegistry {
  readonly #byName = new Map<string, TableModel | null>();
  /** True once a database has a collation for its tables to inherit. */
  hasDatabaseCollation = false;
  readonly #collatesKeys: boolean;

  constructor({ databases }: VolumeSpec, collatesKeys: boolean) {
    this.#collatesKeys = collatesKeys;
    for (const { create, rows } of databases.flatMap(({ tables }) => tables)) {
      this.onCreateSent(create);
      if (!this.find(create.name)?.load(rows)) this.stopTracking(create.name);
    }
  }

  find(name: TableName): TableModel | null {
    return this.#byName.get(tableKey(name)) ?? null;
  }

  /**
   * Registers a table when CREATE TABLE is sent, because other sessions can use the table before
   * the reply arrives.
   */
  onCreateSent(create: CreateTable): void {
    const id = tableKey(create.name);
    // The model matches values to columns by position, which invisible columns would shift.
    const isUntracked = this.#byName.has(id) || create.columns.some(({ invisible }) => invisible);
    const model = new TableModel(create, this.#collatesKeys);
    // The model orders text keys only as the default collation and code units do.
    const {
      type,
      collate = create.collation ?? (this.hasDatabaseCollation ? '' : 'utf8mb4_0900_ai_ci'),
    } = create.columns[model.keyColumn] ?? {};
    const isKeyKnown =
      !type?.kind.endsWith('char') || /^(?:binary|utf8mb4_0900_(?:ai_ci|bin))$/.test(collate);
    this.#byName.set(id, isUntracked || !isKeyKnown ? null : model);
  }

  /**
   * Frees the table name after CREATE TABLE fails, unless the checker has stopped tracking that
   * name.
   */
  onCreateFailed({ name }: CreateTable): void {
    if (this.find(name)) this.#byName.delete(tableKey(name));
  }

  onAlterSent(alter: AlterTable): void {
    const table = this.find(alter.name);
    if (table && addsUniqueKey(alter)) table.mayHaveUniqueKeys = true;
  }

  stopTracking(name: TableName): void {
    this.#byName.set(tableKey(name), null);
  }
}

const tableKey = ({ table }: TableName): string => table.toLowerCase();
