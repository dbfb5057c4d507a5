import type { Value } from '../ids.ts';
import { expandExponent, roundToInteger } from './arithmetic.ts';
import { isIntegerType } from './column-type.ts';
import { roundDateTime } from './date-text.ts';
import type { Column } from './table.ts';
import { isStoredAsIs } from './typed-value.ts';

/** Rewrites a date such as 2024/12/31, 2024.12.31 or 20241231 as 2024-12-31. */
const normalizeDateSeparators = (text: string): string =>
  text.replace(/^\s*(\d{4})(?:[/.](\d\d?)[/.](\d\d?)|(\d\d)(\d\d))(?!\d)/, '$1-$2$4-$3$5');

/**
 * Applies MySQL's implicit conversions, such as rounding. The caller then checks that the converted
 * value fits the column.
 */
export function coerceToColumnType(column: Pick<Column, 'type'>, value: Value): Value {
  if (value === null || isStoredAsIs(column, value)) return value;
  const { type } = column;
  const text = String(value);
  switch (type.kind) {
    case 'varchar':
      return typeof value === 'string' && /^ +$/.test(value.slice(type.length))
        ? value.slice(0, type.length)
        : value;
    case 'date':
      // Parse the value as a datetime, so that a time may follow the date but any other trailing
      // text is rejected.
      return roundDateTime(normalizeDateSeparators(text), 0) ?? '';
    case 'datetime':
    case 'timestamp':
      return roundDateTime(normalizeDateSeparators(text), type.fraction ?? 0) ?? '';
    case 'decimal':
      return expandExponent(text);
    default:
      return isIntegerType(type) ? roundToInteger(value) : value;
  }
}
