import { displayKey } from '../../../sim/database/collation.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { quoteWord } from '../../../text/word.ts';
import { isRowStatement } from '../../history/row/locate-row.ts';
import type { RowAddress, RowValue } from '../../history/row/row-value.ts';

export const NO_ROW = 'no row';

export const quoteValue = (value: RowValue): string => (value === null ? NO_ROW : quoteWord(value));

export function rowName(statement: Statement, { key }: RowAddress): string {
  const isOrder = isRowStatement(statement) && statement.table.table === 'orders';
  return `${isOrder ? 'order' : 'row'} ${displayKey(key)}`;
}
