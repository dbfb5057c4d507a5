/** Reads one column of one row from a page or a redo record. */
import type { Key, PageNo, Row, Value } from '../../../sim/database/ids.ts';
import type { DraftRecord } from '../../../sim/database/pages/delta.ts';
import type { Page } from '../../../sim/database/pages/page.ts';

export interface RowAddress {
  readonly page: PageNo;
  readonly key: Key;
  /** An index into `Row.values`. */
  readonly column: number;
}

/** A column's value as text, or null if the row does not exist. */
export type RowValue = string | null;

export const formatValue = (value: Value | undefined): string => String(value ?? 'NULL');

export const valueInRow = (row: Row | null | undefined, column: number): RowValue =>
  row && !row.deleted ? formatValue(row.values[column]) : null;

export function valueInPage({ body }: Page, { key, column }: RowAddress): RowValue {
  const row = body.kind === 'leaf' ? body.rows.find((each) => each.key === key) : null;
  return valueInRow(row, column);
}

/** Returns undefined if the record does not write the row. */
export const valueInRecord = (
  { page, delta }: DraftRecord,
  row: RowAddress,
): RowValue | undefined =>
  page === row.page && delta.kind === 'put-row' && delta.row.key === row.key
    ? valueInRow(delta.row, row.column)
    : undefined;
