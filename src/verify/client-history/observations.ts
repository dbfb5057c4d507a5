import type { Key, Value } from '../../sim/database/ids.ts';
import type { Select } from '../../sim/database/statements/select.ts';
import { keyFilterForWhere } from './key-filter.ts';
import type { ModelCell, RowHistory } from './row-history.ts';
import type { TableModel } from './table-model.ts';

/**
 * One row as seen by a read. `row` holds its cells, or null if the read shows that the row does not
 * exist.
 */
export interface RowObservation {
  readonly history: RowHistory;
  readonly row: readonly ModelCell[] | null;
}

/**
 * Returns an observation for each row that a SELECT returned, and for each known key whose absence
 * the result proves.
 */
export function observeRows(
  table: TableModel,
  select: Select,
  rows: readonly (readonly Value[])[],
): readonly RowObservation[] {
  const columnIndexes = resultColumnIndexes(table, select);
  if (columnIndexes === null) return [];
  const { keys, isExact } = keyFilterForWhere(table, select.where);
  const onlyKey = typeof keys !== 'function' && keys.length === 1 ? keys[0] : undefined;
  const observed = new Map<Key, RowObservation>();
  for (const values of rows) {
    const row = columnIndexes.map((index) => values[index]);
    const key = table.keyOf(row[table.keyColumn] ?? onlyKey ?? null);
    if (key === undefined) return [];
    observed.set(key, { history: table.row(key), row });
  }
  const isComplete = isExact && !select.offset && rows.length < (select.limit ?? Infinity);
  const absent = isComplete ? table.rows(keys).filter(({ key }) => !observed.has(key)) : [];
  return [...observed.values(), ...absent.map((history) => ({ history, row: null }))];
}

/**
 * Maps each table column to its index in the result, or to -1 if it is not selected. Returns null
 * for aggregates and other computed results.
 */
function resultColumnIndexes(table: TableModel, { columns }: Select): readonly number[] | null {
  if (columns === 'all') return table.columns.map((_, i) => i);
  if (columns === 'count') return null;
  const selected: number[] = [];
  for (const output of columns) {
    if (typeof output === 'string') selected.push(table.columnIndex(output));
    else if ('of' in output || !('column' in output)) return null;
    else selected.push(table.columnIndex(output.column));
  }
  return table.columns.map((_, i) => selected.indexOf(i));
}

/** Formats an observation for an anomaly message, for example `row 7 of orders as (7, "tea")`. */
export function formatObservation({ history: { table, key }, row }: RowObservation): string {
  if (row === null) return `no row ${key} in ${table}`;
  const cells = row.filter((cell) => cell !== undefined).map((cell) => JSON.stringify(cell));
  return `row ${key} of ${table} as (${cells.join(', ')})`;
}
