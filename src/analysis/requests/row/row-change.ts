import type { Lsn, Row } from '../../../sim/database/ids.ts';
import { showKey, tableOfValues } from '../../../sim/database/statements/stored-types.ts';
import type { WriteProgress } from '../../writes/write-progress.ts';
import { type RowAddress, type RowValue, valueInRow } from './row-value.ts';

export interface RowChange extends RowAddress {
  readonly lsn: Lsn;
  readonly before: RowValue;
  readonly after: RowValue;
}

/** Chooses the first column that changed, or else the first that is not the key. */
function shownColumn(before: Row | null, values: Row['values'], keyColumn = 0): number {
  const changed = before ? values.findIndex((value, k) => value !== before.values[k]) : -1;
  if (changed >= 0) return changed;
  return values.length > 1 && keyColumn === 0 ? 1 : 0;
}

/** Returns the first row that a write has changed, or null if it has logged no change yet. */
export function rowChangeOf({ logged }: Pick<WriteProgress, 'logged'>): RowChange | null {
  let before: Row | null = null;
  for (const { delta, page, lsn } of logged) {
    if (delta.kind === 'append-undo') before = delta.entry.before;
    if (delta.kind !== 'put-row') continue;
    const { key, values } = delta.row;
    const table = tableOfValues(values);
    const column = shownColumn(before, values, table?.key);
    const row = { page, key, column, shownKey: showKey(key, values), table };
    return { ...row, lsn, before: valueInRow(before, row), after: valueInRow(delta.row, row) };
  }
  return null;
}
