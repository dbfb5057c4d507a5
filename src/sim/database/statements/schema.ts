import type { Row, Value } from '../ids.ts';

/**
 * A version of a table's columns (SIGMOD'17 §7.3). The table has the newest, and each leaf the one that its rows are
 * kept in; both leave out the first.
 */
export interface TableSchema {
  readonly version: number;
  /**
   * For each column what the rows have that are older than it. Columns are only ever appended, so this leads here
   * from every earlier version.
   */
  readonly fill: readonly Value[];
}

export const schemaVersionOf = (schema: TableSchema | undefined): number => schema?.version ?? 1;

/** A row of an earlier version with the columns that have come since; any other as it is. */
export const padRowToSchema = (row: Row, schema: TableSchema | undefined): Row =>
  schema && row.values.length < schema.fill.length
    ? { ...row, values: [...row.values, ...schema.fill.slice(row.values.length)] }
    : row;
