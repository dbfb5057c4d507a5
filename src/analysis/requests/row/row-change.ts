import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { displayKey } from '../../../sim/database/collation.ts';
import type { Lsn, Row } from '../../../sim/database/ids.ts';
import { type RowAddress, type RowValue, valueInRow } from './row-value.ts';

export interface RowChange extends RowAddress {
  /** The LSN of the record that writes the row. */
  readonly lsn: Lsn;
  readonly before: RowValue;
  readonly after: RowValue;
}

/** Chooses the first column that changed, or else the first that is not the key. */
function shownColumn(before: Row | null, { key, values }: Row): number {
  const changed = before ? values.findIndex((value, k) => value !== before.values[k]) : -1;
  if (changed >= 0) return changed;
  return values.length > 1 && values[0] === displayKey(key, values) ? 1 : 0;
}

/** Returns the first row that a write has changed, or null if it has logged no change yet. */
export function rowChangeOf({
  logged,
}: {
  readonly logged: readonly LogRecord[];
}): RowChange | null {
  let before: Row | null = null;
  for (const { delta, page, lsn } of logged) {
    if (delta.kind === 'append-undo') before = delta.entry.before;
    if (delta.kind !== 'put-row') continue;
    const column = shownColumn(before, delta.row);
    const values = { before: valueInRow(before, column), after: valueInRow(delta.row, column) };
    return { page, key: delta.row.key, column, lsn, ...values };
  }
  return null;
}
