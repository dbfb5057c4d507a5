import type { Value } from '../ids.ts';

/**
 * A version of a table's columns (SIGMOD'17 §7.3). The table holds the newest version, and each
 * leaf holds the version that its rows are stored in. Version 1 is represented by an absent schema.
 */
export interface TableSchema {
  readonly version: number;
  /**
   * For each column, the value for rows written before the column was added. Columns are only
   * appended, so this is enough to upgrade a row from any earlier version.
   */
  readonly fill: readonly Value[];
}

export const schemaVersionOf = (schema: TableSchema | undefined): number => schema?.version ?? 1;
