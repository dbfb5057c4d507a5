import { formatCount, formatNumber } from '../../../text/format.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import type { Key, Value } from '../ids.ts';
import {
  type ColumnType,
  INTEGER_MAX_VALUES,
  type IntegerKind,
  isNumberType,
  isTextType,
  TYPE_LIMITS,
} from './column-type.ts';
import { dateText, timeText } from './date-text.ts';
import type { Column } from './table.ts';
import { typeText } from './type-text.ts';
import { problemOfCompared, problemOfStored } from './unconverted.ts';

export { clockText } from './date-text.ts';

/**
 * What a row keeps for a value as SQL writes it, or why the column cannot hold it. Numbers in quotes and
 * text without are taken, as in MySQL: `'1'` for 1, but where nothing `converts`. Numbers with a fraction come
 * as text.
 */
export function storedIn(column: Column, literal: Value, converts: boolean): Result<Value> {
  const { name, type, nullable } = column;
  if (literal !== null) {
    const problem = converts ? null : problemOfStored(column, literal);
    return problem === null ? stored(name, type, literal) : err(problem);
  }
  return nullable ? ok(null) : err(`Column ${name} cannot be NULL: give it a value.`);
}

/** What is kept for a value that is not NULL. */
function stored(name: string, type: ColumnType, literal: Key): Result<Key> {
  switch (type.kind) {
    case 'varchar':
    case 'char':
    case 'text':
      return storedText(name, type, String(literal));
    case 'date':
      return dated(name, type, dateText(String(literal).split(/[ T]/)[0] ?? ''));
    case 'datetime':
    case 'timestamp':
      return dated(name, type, timeText(String(literal), type.fraction ?? 0));
    case 'decimal':
      return storedDecimal(name, type, String(literal));
    case 'double': {
      const number = literal === '' ? Number.NaN : Number(literal);
      if (Number.isFinite(number)) return ok(number + 0);
      return err(`Column ${name} is DOUBLE: give it a number.`);
    }
    case 'boolean':
      return toStoredInteger(name, { kind: 'tinyint' }, literal);
    default:
      return toStoredInteger(name, type, literal);
  }
}

function storedText(
  name: string,
  type: Extract<ColumnType, { readonly kind: 'varchar' | 'char' | 'text' }>,
  input: string,
): Result<string> {
  const limit = type.kind === 'text' ? TYPE_LIMITS.text : type.length;
  // MySQL gives back a CHAR without the spaces at its end.
  const text = type.kind === 'char' ? input.replace(/ +$/, '') : input;
  // No text has more characters than code units, and most are short.
  if (text.length <= limit) return ok(text);
  const length = [...text].length;
  if (length <= limit) return ok(text);
  return err(
    `Column ${name} holds at most ${formatCount(limit, 'character')}, but this value has ${formatNumber(length)}.`,
  );
}

function dated(name: string, type: ColumnType, text: string | null): Result<string> {
  if (text !== null) return ok(text);
  const example = type.kind === 'date' ? '2024-12-31' : '2024-12-31 23:59:59';
  return err(
    `Column ${name} is ${typeText(type)}: give it a valid value in the format '${example}'.`,
  );
}

function toStoredInteger(
  name: string,
  type: { readonly kind: IntegerKind; readonly unsigned?: true },
  literal: Key,
): Result<number> {
  const max = INTEGER_MAX_VALUES[type.kind];
  const isWidest = type.kind === 'bigint';
  const highest = type.unsigned && !isWidest ? 2 * max + 1 : max;
  const lowest = type.unsigned ? 0 : isWidest ? -max : -max - 1;
  const isNumber = typeof literal === 'number' || /^\s*[+-]?\d+(\.0*)?\s*$/.test(literal);
  const value = isNumber ? Number(literal) + 0 : Number.NaN;
  if (Number.isInteger(value) && value >= lowest && value <= highest) return ok(value);
  return err(
    `Column ${name} is ${typeText(type)}: give it a whole number from ${lowest} to ${highest}.`,
  );
}

/** A decimal is kept as a whole number of its last digit; more digits than it has are rounded. */
function storedDecimal(
  name: string,
  type: Extract<ColumnType, { readonly kind: 'decimal' }>,
  text: string,
): Result<number> {
  const { digits, scale } = type;
  const [, sign, integerPart = '', rest = ''] = /^\s*([+-]?)(\d*)\.?(\d*)\s*$/.exec(text) ?? [];
  const before = integerPart.replace(/^0+/, '');
  if (integerPart + rest !== '' && before.length <= digits - scale) {
    const truncated = Number(`0${before}${rest.padEnd(scale, '0').slice(0, scale)}`);
    const rounded = truncated + ((rest[scale] ?? '0') >= '5' ? 1 : 0);
    if (String(rounded).length <= digits) return ok(sign === '-' ? 0 - rounded : rounded);
  }
  const max = shownDecimal(Number('9'.repeat(digits)), scale);
  return err(`Column ${name} is ${typeText(type)}: give it a number from -${max} to ${max}.`);
}

/**
 * What a column's values are compared with for a value in a WHERE, or why there is nothing to compare. It
 * need not fit the column: every TINYINT is below 1000.
 */
export function comparableIn(column: Column, literal: Key, converts: boolean): Result<Key> {
  const { name, type } = column;
  const problem = converts ? null : problemOfCompared(column, literal);
  if (problem !== null) return err(problem);
  const value = comparable(type, literal);
  if (value !== null) return ok(value);
  const hint = isTextType(type)
    ? 'text in quotes'
    : isNumberType(type)
      ? 'a number'
      : `a date such as '2024-12-31'`;
  return err(`Column ${name} is ${typeText(type)}: compare it with ${hint}.`);
}

function comparable(type: ColumnType, literal: Key): Key | null {
  const text = String(literal).trim();
  switch (type.kind) {
    case 'varchar':
    case 'char':
    case 'text':
      return typeof literal === 'string' ? literal : null;
    case 'datetime':
    case 'timestamp':
      return timeText(text, type.fraction ?? 0);
    case 'date':
      return dateText(text) ?? timeText(text, 0);
    default: {
      const number = /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text);
      return number ? Number(`${text}e${type.kind === 'decimal' ? type.scale : 0}`) + 0 : null;
    }
  }
}

export function shownDecimal(value: number | bigint, scale: number): string {
  const text = String(value);
  const digits = text.replace('-', '').padStart(scale + 1, '0');
  const at = digits.length - scale;
  const sign = text.startsWith('-') ? '-' : '';
  return scale === 0 ? `${sign}${digits}` : `${sign}${digits.slice(0, at)}.${digits.slice(at)}`;
}

/** What people see of what a row keeps: a DECIMAL(9,2) of 1999 is 19.99. */
export const shownOf = (type: ColumnType, value: Value): Value =>
  type.kind === 'decimal' && typeof value === 'number' ? shownDecimal(value, type.scale) : value;

/** The same of a sum or an average of what rows keep, which may be digits as text. */
export function shownTotal(type: ColumnType, total: Value): Value {
  if (type.kind !== 'decimal' || type.scale === 0 || total === null) return total;
  const [integerPart = '', rest = ''] = String(total).split('.');
  return shownDecimal(BigInt(integerPart + rest), type.scale + rest.length);
}

/** A column's value and a number more, as SQL would write the sum. NULL plus anything is NULL. */
export function sumOf(type: ColumnType, value: Value, plus: Value): Value {
  if (value === null || plus === null) return null;
  if (type.kind === 'double') return Number(value) + Number(plus);
  if (typeof plus === 'number' && type.kind !== 'decimal') return Number(value) + plus;
  const terms = [String(shownOf(type, value)), String(plus)];
  const scale = Math.max(...terms.map((term) => (term.split('.')[1] ?? '').length));
  const [a = 0n, b = 0n] = terms.map((term) => {
    const [integerPart = '', rest = ''] = term.split('.');
    return BigInt(integerPart + rest.padEnd(scale, '0'));
  });
  return shownDecimal(a + b, scale);
}
