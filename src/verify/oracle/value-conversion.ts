import type { Key, Value } from '../../sim/database/ids.ts';
import type { Column } from '../../sim/database/statements/table.ts';

/**
 * Converts a stored value to the form that a query returns. A DECIMAL is stored as digits only, so
 * this inserts the decimal point.
 */
export function toDisplayValue(type: Column['type'] | undefined, value: Value): Value {
  if (type?.kind === 'double' && typeof value === 'number') return formatFloat(type, value);
  if (type && 'zerofill' in type && value !== null) return `${value}`.padStart(type.zerofill, '0');
  if (type?.kind !== 'decimal' || type.scale === 0 || value === null) return value;
  const [digits = '', rest = ''] = `${value}`.replace('-', '').split('.');
  const all = digits.padStart(type.scale + 1, '0');
  const point = all.length - type.scale;
  return `${`${value}`.startsWith('-') ? '-' : ''}${all.slice(0, point)}.${all.slice(point)}${rest}`;
}

/** A FLOAT shows six digits, and a FLOAT(m,d) or DOUBLE(m,d) shows d decimal places. */
function formatFloat(
  { single, scale }: Extract<Column['type'], { kind: 'double' }>,
  value: number,
): Value {
  if (!single && scale === undefined) return value;
  const digits =
    scale === undefined
      ? { maximumSignificantDigits: 6 }
      : { minimumFractionDigits: scale, maximumFractionDigits: scale };
  // Only text keeps all of a number's binary digits, which decide a near tie.
  const exact = (
    scale === undefined || scale < 15 ? value.toPrecision(60) : `${value}`
  ) as `${number}`;
  const text = new Intl.NumberFormat('en-US', {
    ...digits,
    roundingMode: 'halfEven',
    useGrouping: false,
  }).format(exact);
  return scale === undefined ? Number(text) : text;
}

/** Converts a SQL literal to the form in which rows store it, so that the two can be compared. */
export function toStoredValue(type: Column['type'] | undefined, value: Key): Key {
  switch (type?.kind) {
    case undefined:
    case 'varchar':
    case 'char':
    case 'text':
      return value;
    case 'date':
    case 'datetime':
    case 'timestamp':
      return normalizeDateTime(`${value}`, type.kind === 'date' ? null : (type.fraction ?? 0));
    case 'decimal':
      return Number(`${value}e${type.scale}`);
    default:
      return Number(value);
  }
}

/**
 * Zero-pads each part of a date or time. `fraction` is the number of fractional second digits, or
 * null for a DATE column.
 */
export function normalizeDateTime(text: string, fraction: number | null): string {
  const [year = '', month, day, hour, minute, second, rest = ''] = text.match(/\d+/g) ?? [];
  const padTwo = (part = '0'): string => part.padStart(2, '0');
  const date = `${year}-${padTwo(month)}-${padTwo(day)}`;
  if (fraction === null && hour === undefined) return date;
  const time = `${date} ${padTwo(hour)}:${padTwo(minute)}:${padTwo(second)}`;
  return fraction ? `${time}.${rest.padEnd(fraction, '0').slice(0, fraction)}` : time;
}
