/** Reads one column of one row from a page or a redo record. */

import type { Key, PageNo, Row, Value } from '../../../sim/database/ids.ts';
import type { DraftRecord } from '../../../sim/database/pages/delta.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { showValue, tableOfValues } from '../../../sim/database/statements/stored-types.ts';
import type { Table } from '../../../sim/database/statements/table.ts';
import { NULL_VALUE } from '../../../text/word.ts';

export interface RowAddress {
  readonly page: PageNo;
  readonly key: Key;
  /** An index into `Row.values`. */
  readonly column: number;
  /** The key as a query would show it. */
  readonly shownKey: string;
  readonly table: Table | undefined;
}

/** A column's value as text, `NULL_VALUE` for NULL, or null if the row does not exist. */
export type RowValue = string | null;

/** Formats a value of a query's result. Stored values need `valueInRow`. */
export const formatValue = (value: Value | undefined): string => String(value ?? NULL_VALUE);

export function valueInRow(
  row: Row | null | undefined,
  { column, table }: Pick<RowAddress, 'column' | 'table'>,
): RowValue {
  if (!row || row.deleted) return null;
  // A row that is older than its column has the value that ALTER TABLE gave to existing rows.
  return column < row.values.length
    ? showValue(tableOfValues(row.values), column, row.values[column])
    : showValue(table, column, table?.schema?.fill[column]);
}

export function valueInPage({ body }: Page, address: RowAddress): RowValue {
  const row = body.kind === 'leaf' ? body.rows.find(({ key }) => key === address.key) : null;
  return valueInRow(row, address);
}

/** Returns undefined if the record does not write the row. */
export const valueInRecord = (
  { page, delta }: DraftRecord,
  row: RowAddress,
): RowValue | undefined =>
  page === row.page && delta.kind === 'put-row' && delta.row.key === row.key
    ? valueInRow(delta.row, row)
    : undefined;
