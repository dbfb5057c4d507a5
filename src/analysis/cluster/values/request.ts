/** Words what the client has asked for, and what it has received. */

import type { Key } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { showValue } from '../../../sim/database/statements/stored-types.ts';
import { toStoredValue } from '../../../sim/database/statements/typed-value.ts';
import { markRowId, quoteRowValue } from '../../../text/word.ts';
import { isConstant, isRowStatement } from '../../requests/row/locate-row.ts';
import { type RowRead, valueInReply } from '../../requests/row/row-read.ts';
import type { RowAddress } from '../../requests/row/row-value.ts';
import type { RequestLabel, Wordings } from '../model.ts';

export const rowId = ({ shownKey }: RowAddress): string => markRowId(shownKey);

export function rowName(statement: Statement | undefined, row: RowAddress): string {
  const isOrder = statement && isRowStatement(statement) && statement.table.table === 'orders';
  return `${isOrder ? 'order' : 'row'} ${rowId(row)}`;
}

/** Returns the constant that a statement writes to the row, if it has exactly one. */
function writtenConstant(statement: Statement, { column }: RowAddress) {
  if (statement.kind === 'insert')
    return statement.rows.length === 1 && !statement.columns
      ? statement.rows[0]?.[column]
      : undefined;
  const [first, second] = statement.kind === 'update' ? statement.set : [];
  return first && !second && 'value' in first ? first.value : undefined;
}

/** Returns a constant as a query would show it once it is stored, so 5 may become 5.00. */
function showConstant(value: Key, { table, column }: RowAddress): string {
  const definition = table?.columns[column];
  const stored = definition && toStoredValue(definition, value);
  return stored?.ok ? showValue(table, column, stored.value) : `${value}`;
}

export function requestLabel(statement: Statement, row: RowAddress | null): RequestLabel {
  if (!isRowStatement(statement)) return { lines: statement.kind === 'commit' ? ['COMMIT'] : [] };
  const abbreviated = { lines: [`${statement.kind.toUpperCase()} ${statement.table.table}`] };
  const isOneRow = statement.kind === 'insert' || statement.where[0]?.is === '=';
  if (!row || !isOneRow) return abbreviated;
  const [name, id] = [rowName(statement, row), rowId(row)];
  if (statement.kind === 'select') return { lines: [`get ${name}`], short: `get ${id}` };
  if (statement.kind === 'delete') return { lines: ['delete', name], short: `delete ${id}` };
  const value = writtenConstant(statement, row);
  if (!isConstant(value)) return abbreviated;
  const written = quoteRowValue(showConstant(value, row));
  const isNewRow = statement.kind === 'insert' && statement.onDuplicate.length === 0;
  return isNewRow
    ? { lines: ['add a row', `with ${written}`], short: `add ${written}`, written }
    : { lines: [`set ${name}`, `to ${written}`], short: `set ${id} to ${written}`, written };
}

/** Returns null until the client has received rows. */
export function resultWordings({ reply }: RowRead): Wordings | null {
  const value = valueInReply(reply);
  if (value === undefined || reply?.result?.kind !== 'rows') return null;
  const { rows, columns } = reply.result;
  const count = rows.length;
  // Only the last column is shown, and its NULL would look like a missing row.
  if (count === 1 && columns.length > 2 && rows[0]?.at(-1) === null) return ['read 1 row'];
  return count > 1 ? [`read ${count} rows`] : [`read ${quoteRowValue(value)}`];
}
