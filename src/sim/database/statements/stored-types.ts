/**
 * Pages and redo records carry no types: 19.99 in a DECIMAL(6,2) column is stored as 1999. To show
 * such a value as a query would, a reader needs the table that it was written to, which the catalog
 * no longer has after a DROP. The engine therefore remembers it here, beside the immutable data. Only
 * sentences depend on what is remembered, and a run's timing and hash do not depend on sentences.
 */
import { NULL_VALUE } from '../../../text/word.ts';
import { displayKey } from '../collation/sort-keys.ts';
import type { Key, Value } from '../ids.ts';
import type { Table } from './table.ts';
import { toDisplayValue } from './typed-value.ts';

type Values = readonly Value[];

const tables = new WeakMap<Values, Table>();
const keyRows = new WeakMap<object, Values>();

/** Returns undefined for a volume's initial rows, whose values are all stored as they are shown. */
export const tableOfValues = (values: Values = []): Table | undefined => tables.get(values);

/** Remembers the table of a row's values, or of a schema's fill values, and returns them. */
export function rememberTable(values: Values, table: Table | undefined): Values {
  if (table) tables.set(values, table);
  return values;
}

/** Returns the values of the row whose key is in an undo entry, a child pointer or a delta. */
export const rowOfKey = (holder: object = {}): Values | undefined => keyRows.get(holder);

/** Remembers the row whose key is in `holder`, and returns `holder`. */
export function rememberRow<const T extends object>(holder: T, values: Values | undefined): T {
  if (values) keyRows.set(holder, values);
  return holder;
}

/** Returns a column's stored value as a query would show it. */
export function showValue(table: Table | undefined, column: number, value: Value = null): string {
  const type = table?.columns[column]?.type;
  return `${(type ? toDisplayValue(type, value) : value) ?? NULL_VALUE}`;
}

/** Returns a row's key as a query would show it. */
export const showKey = (key: Key, values?: Values, table = tableOfValues(values)): string =>
  showValue(table, table?.key ?? 0, displayKey(key, values));
