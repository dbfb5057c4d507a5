/** Words what the client has asked for, and what it has received. */

import { displayKey } from '../../../sim/database/collation.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { markRowId, quoteRowValue } from '../../../text/word.ts';
import { isRowStatement } from '../../requests/row/locate-row.ts';
import { type RowRead, valueInReply } from '../../requests/row/row-read.ts';
import { formatValue, type RowAddress } from '../../requests/row/row-value.ts';
import type { RequestLabel, Wordings } from '../model.ts';

export const rowId = ({ key }: RowAddress): string => markRowId(`${displayKey(key)}`);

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

export function requestLabel(statement: Statement, row: RowAddress | null): RequestLabel {
  if (!isRowStatement(statement)) return { lines: statement.kind === 'commit' ? ['COMMIT'] : [] };
  const abbreviated = { lines: [`${statement.kind.toUpperCase()} ${statement.table.table}`] };
  const isOneRow = statement.kind === 'insert' || statement.where[0]?.is === '=';
  if (!row || !isOneRow) return abbreviated;
  const [name, id] = [rowName(statement, row), rowId(row)];
  if (statement.kind === 'select') return { lines: [`get ${name}`], short: `get ${id}` };
  if (statement.kind === 'delete') return { lines: ['delete', name], short: `delete ${id}` };
  const value = writtenConstant(statement, row);
  if (typeof value !== 'string' && typeof value !== 'number') return abbreviated;
  const written = quoteRowValue(formatValue(value));
  const isNewRow = statement.kind === 'insert' && statement.onDuplicate.length === 0;
  return isNewRow
    ? { lines: ['add a row', `with ${written}`], short: `add ${written}`, written }
    : { lines: [`set ${name}`, `to ${written}`], short: `set ${id} to ${written}`, written };
}

/** Returns null until the client has received rows. */
export function resultWordings({ reply }: RowRead): Wordings | null {
  const value = valueInReply(reply);
  if (value === undefined || reply?.result?.kind !== 'rows') return null;
  const count = reply.result.rows.length;
  return count > 1 ? [`read ${count} rows`] : [`read ${quoteRowValue(value)}`];
}
