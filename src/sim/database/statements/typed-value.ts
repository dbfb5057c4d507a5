import { formatCount, formatNumber } from '../../../text/format.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import { collationKey } from '../collation/sort-keys.ts';
import { type FloatType, formatFloat, toStoredFloat } from '../floats.ts';
import type { Key, Value } from '../ids.ts';
import {
  type ColumnType,
  INTEGER_MAX_VALUES,
  type IntegerKind,
  isNumberType,
  isTextType,
  TYPE_LIMITS,
} from './column-type.ts';
import { normalizeDate, normalizeDateTime } from './date-text.ts';
import { validateLegacyComparison, validateLegacyValue } from './legacy-type-checks.ts';
import { printColumnType } from './print-column-type.ts';
import type { AggregateName } from './select.ts';
import type { Column } from './table.ts';

/**
 * Converts an SQL literal to its stored form, or returns an error if it does not fit the column. If
 * `converts` is true, quoted numbers such as `'1'` are accepted for numeric columns and numbers for
 * text columns, as in MySQL. Decimal literals are passed as strings.
 */
export function toStoredValue(column: Column, literal: Value, converts = true): Result<Value> {
  if (isStoredAsIs(column, literal)) return ok(literal);
  const { name, type, nullable } = column;
  if (literal !== null) {
    const problem = converts ? null : validateLegacyValue(column, literal);
    return problem === null ? toStoredNonNull(name, type, literal) : err(problem);
  }
  return nullable ? ok(null) : err(`Column ${name} cannot be NULL: give it a value.`);
}

/** True for the most common literals, which need no conversion. */
export function isStoredAsIs({ type }: Pick<Column, 'type'>, literal: Value): boolean {
  if (type.kind === 'bigint') return Number.isSafeInteger(literal) && !type.unsigned;
  return (
    type.kind === 'varchar' &&
    !type.members &&
    typeof literal === 'string' &&
    literal.length <= type.length
  );
}

function toStoredNonNull(name: string, type: ColumnType, literal: Key): Result<Key> {
  if ('members' in type) {
    const key = typeof literal === 'string' && collationKey(literal.trimEnd());
    const member =
      type.members.find((each) => each === literal) ??
      type.members.find((each) => collationKey(each) === key) ??
      type.members[Number(literal) - 1];
    return member === undefined
      ? err(`Column ${name} is ${printColumnType(type)}: give it one of these values.`)
      : ok(member);
  }
  switch (type.kind) {
    case 'varchar':
    case 'char':
    case 'text':
      return toStoredText(name, type, String(literal));
    case 'date':
      return toStoredDate(name, type, normalizeDate(String(literal).split(/[ T]/)[0] ?? ''));
    case 'datetime':
    case 'timestamp':
      return toStoredDate(name, type, normalizeDateTime(String(literal), type.fraction ?? 0));
    case 'decimal':
      return toStoredDecimal(name, type, String(literal));
    case 'double':
      return toStoredDouble(name, type, literal);
    case 'boolean':
      return toStoredInteger(name, { kind: 'tinyint' }, literal);
    default:
      return toStoredInteger(name, type, literal);
  }
}

function toStoredText(
  name: string,
  type: Extract<ColumnType, { readonly kind: 'varchar' | 'char' | 'text' }>,
  input: string,
): Result<string> {
  const limit = type.kind === 'text' ? TYPE_LIMITS.text : type.length;
  // MySQL strips trailing spaces from CHAR values.
  const text = type.kind === 'char' ? input.replace(/ +$/, '') : input;
  // Fast path: a string never has more characters than UTF-16 code units.
  if (text.length <= limit) return ok(text);
  const length = [...text].length;
  if (length <= limit) return ok(text);
  return err(
    `Column ${name} holds at most ${formatCount(limit, 'character')}, but this value has ${formatNumber(length)}.`,
  );
}

function toStoredDouble(name: string, type: FloatType, literal: Key): Result<number> {
  const number = toStoredFloat(type, literal === '' ? Number.NaN : Number(literal));
  if (Number.isFinite(number)) return ok(number);
  const range = type.single || type.digits ? ' in its range' : '';
  return err(`Column ${name} is ${printColumnType(type)}: give it a number${range}.`);
}

function toStoredDate(name: string, type: ColumnType, text: string | null): Result<string> {
  if (text !== null) return ok(text);
  const example = type.kind === 'date' ? '2024-12-31' : '2024-12-31 23:59:59';
  return err(
    `Column ${name} is ${printColumnType(type)}: give it a valid value in the format '${example}'.`,
  );
}

function toStoredInteger(
  name: string,
  type: { readonly kind: IntegerKind; readonly unsigned?: true },
  literal: Key,
): Result<number> {
  const max = INTEGER_MAX_VALUES[type.kind];
  const isBigint = type.kind === 'bigint';
  const highest = type.unsigned && !isBigint ? 2 * max + 1 : max;
  const lowest = type.unsigned ? 0 : isBigint ? -max : -max - 1;
  const isNumber = typeof literal === 'number' || /^\s*[+-]?\d+(\.0*)?\s*$/.test(literal);
  const value = isNumber ? Number(literal) + 0 : Number.NaN;
  if (Number.isInteger(value) && value >= lowest && value <= highest) return ok(value);
  return err(
    `Column ${name} is ${printColumnType(type)}: give it a whole number from ${lowest} to ${highest}.`,
  );
}

/**
 * Converts a decimal to a scaled integer (19.99 becomes 1999 at scale 2), rounding any excess
 * digits.
 */
function toStoredDecimal(
  name: string,
  type: Extract<ColumnType, { readonly kind: 'decimal' }>,
  text: string,
): Result<number> {
  const { digits, scale } = type;
  const [, sign, integerPart = '', fractionPart = ''] =
    /^\s*([+-]?)(\d*)\.?(\d*)\s*$/.exec(text) ?? [];
  const integerDigits = integerPart.replace(/^0+/, '');
  if (integerPart + fractionPart !== '' && integerDigits.length <= digits - scale) {
    const truncated = Number(`0${integerDigits}${fractionPart.padEnd(scale, '0').slice(0, scale)}`);
    const rounded = truncated + ((fractionPart[scale] ?? '0') >= '5' ? 1 : 0);
    if (String(rounded).length <= digits) return ok(sign === '-' ? 0 - rounded : rounded);
  }
  const max = formatDecimal(Number('9'.repeat(digits)), scale);
  return err(
    `Column ${name} is ${printColumnType(type)}: give it a number from -${max} to ${max}.`,
  );
}

/**
 * Converts a WHERE literal to a form comparable with the column's stored values, or returns an
 * error if the types are incompatible. The literal need not fit the column: a TINYINT can be
 * compared with 1000.
 */
export function toComparableValue(column: Column, literal: Key, converts: boolean): Result<Key> {
  if (isStoredAsIs(column, literal)) return ok(literal);
  const { name, type } = column;
  const problem = converts ? null : validateLegacyComparison(column, literal);
  if (problem !== null) return err(problem);
  const value = parseComparable(type, literal);
  if (value !== null) return ok(value);
  const hint = isTextType(type)
    ? 'text in quotes'
    : isNumberType(type)
      ? 'a number'
      : `a date such as '2024-12-31'`;
  return err(
    `Column ${name} is ${printColumnType(type)}: Redoscope compares it only with ${hint}.`,
  );
}

function parseComparable(type: ColumnType, literal: Key): Key | null {
  const text = String(literal).trim();
  switch (type.kind) {
    case 'varchar':
    case 'char':
    case 'text':
      return typeof literal === 'string' ? literal : null;
    case 'datetime':
    case 'timestamp':
      return normalizeDateTime(text, type.fraction ?? 0);
    case 'date':
      return normalizeDate(text) ?? normalizeDateTime(text, 0);
    default: {
      const number = /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text);
      return number ? Number(`${text}e${type.kind === 'decimal' ? type.scale : 0}`) + 0 : null;
    }
  }
}

export function formatDecimal(value: number | bigint, scale: number): string {
  const text = String(value);
  const digits = text.replace('-', '').padStart(scale + 1, '0');
  const at = digits.length - scale;
  const sign = text.startsWith('-') ? '-' : '';
  return scale === 0 ? `${sign}${digits}` : `${sign}${digits.slice(0, at)}.${digits.slice(at)}`;
}

/**
 * Converts a stored value to its display form. For example, 1999 in a DECIMAL(9,2) column is
 * displayed as 19.99.
 */
export function toDisplayValue(type: ColumnType, value: Value): Value {
  if (typeof value !== 'number') return value;
  if (type.kind === 'double') return formatFloat(type, value);
  return 'zerofill' in type ? String(value).padStart(type.zerofill, '0') : toLiteral(type, value);
}

/** Converts a stored value to an SQL literal with all of its digits. */
export const toLiteral = (type: ColumnType, value: Value): Value =>
  type.kind === 'decimal' && typeof value === 'number' ? formatDecimal(value, type.scale) : value;

/** Converts an aggregate of stored values to its display form. `total` may be a numeric string. */
export function aggregateToDisplayValue(type: ColumnType, of: AggregateName, total: Value): Value {
  if (type.kind === 'double' && typeof total === 'number') {
    if (type.scale !== undefined)
      return formatFloat({ ...type, scale: type.scale + (of === 'avg' ? 4 : 0) }, total);
    return of === 'min' || of === 'max' ? formatFloat(type, total) : total;
  }
  if (type.kind !== 'decimal' || type.scale === 0 || total === null) return total;
  const [integerPart = '', fractionPart = ''] = String(total).split('.');
  return formatDecimal(BigInt(integerPart + fractionPart), type.scale + fractionPart.length);
}

/**
 * Adds `plus` to a stored value and returns the sum as an SQL literal. The result is NULL if either
 * operand is NULL.
 */
export function addToStoredValue(type: ColumnType, value: Value, plus: Value): Value {
  if (value === null || plus === null) return null;
  if (type.kind === 'double') return Number(value) + Number(plus);
  if (typeof plus === 'number' && type.kind !== 'decimal') return Number(value) + plus;
  const terms = [String(toLiteral(type, value)), String(plus)];
  const scale = Math.max(...terms.map((term) => (term.split('.')[1] ?? '').length));
  const [a = 0n, b = 0n] = terms.map((term) => {
    const [integerPart = '', fractionPart = ''] = term.split('.');
    return BigInt(integerPart + fractionPart.padEnd(scale, '0'));
  });
  return formatDecimal(a + b, scale);
}
