/**
 * Fits a column and its values to each other. Unlike typed SQL, a file shows all values in
 * advance, so a column can get a type that loses none of them.
 */
import { max } from 'd3-array';
import {
  type ColumnType,
  isNumberType,
  TYPE_LIMITS,
} from '../../../sim/database/statements/column-type.ts';
import { printColumnType } from '../../../sim/database/statements/print-column-type.ts';
import { printLiteral } from '../../../sim/database/statements/print-tokens.ts';
import type { ParsedColumn } from '../../definition/column.ts';
import { type AdaptedType, isBytesType, isSpatialType } from '../../definition/column-type.ts';
import { checksForType } from '../../definition/implied-checks.ts';
import { TokenReader } from '../../definition/token-reader.ts';
import { bytesToText, bytesToValue, isZeroDate, toNumberValue } from '../../definition/values.ts';

/** A value's text, and its content if it is a literal. */
interface Cell {
  readonly text: string;
  readonly kind: 'string' | 'number' | 'bytes' | 'other';
  readonly value: string;
}

function readCell(text: string): Cell {
  const reader = new TokenReader(text);
  const sign = reader.accept('-') ?? '';
  const { kind, value } = reader.take();
  const isLiteral = kind === 'number' || (!sign && (kind === 'string' || kind === 'bytes'));
  return isLiteral && reader.isAtEnd
    ? { text, kind, value: sign + value }
    : { text, kind: 'other', value: text };
}

const hexOf = ({ kind, value }: Cell): string =>
  kind === 'bytes'
    ? value
    : Array.from(new TextEncoder().encode(value), (byte) =>
        byte.toString(16).padStart(2, '0'),
      ).join('');

/**
 * Returns the text to insert for each of a column's values. Updates the column if its type must
 * change, and adds a warning to it for every adaptation.
 */
export function fitColumn(
  column: ParsedColumn,
  texts: readonly string[],
  isKey: boolean,
): readonly string[] {
  const cells = texts.map(readCell);
  if (column.checks.some(({ label }) => label === 'generated')) {
    column.definition = { ...column.definition, invisible: true };
    column.warnings.push('SELECT * leaves it out.');
  }
  const { type } = column.definition;
  if (isBytesType(column.sourceType.source)) return fitBytes(column, cells);
  if (isNumberType(type)) return fitNumbers(column, cells);
  if (/date|time/.test(type.kind)) return fitDates(column, cells, isKey);
  return fitText(column, cells);
}

function changeType(column: ParsedColumn, type: ColumnType, reason: string, standIn = ''): void {
  const { counts, renews: _, default: value, ...definition } = column.definition;
  const isConstant = value !== undefined && typeof value !== 'object';
  column.definition = { ...definition, type, ...(isConstant ? { default: value } : {}) };
  const { source } = column.sourceType;
  const warning = `${source} was converted to ${printColumnType(type)}, ${reason}.`;
  column.sourceType = { source, type, warning, checks: checksForType(standIn, [], 65, 30) };
  column.checks = column.checks.filter(({ label }) => label !== 'unsigned');
  if (counts) column.warnings.push('AUTO_INCREMENT was ignored.');
}

/** Longer binary values are cut, so that an image does not cost its whole row. */
const MAX_BYTES_TEXT_LENGTH = 1_000;

function fitBytes(column: ParsedColumn, cells: readonly Cell[]): readonly string[] {
  const isLiteral = ({ kind }: Cell): boolean => kind === 'string' || kind === 'bytes';
  const isText = cells.every((cell) => !isLiteral(cell) || bytesToText(hexOf(cell)) !== null);
  if (!isText) column.warnings.push('Its bytes are written in hexadecimal.');
  const cutWarning = 'Long values were cut off, and end with “…”.';
  return cells.map((cell) => {
    // A call such as POINT(1, 2) is kept as its text.
    if (isSpatialType(column.sourceType.source) && /^\w+ ?\(/.test(cell.text))
      return printLiteral(cell.text);
    if (!isLiteral(cell)) return cell.text;
    const hex = hexOf(cell);
    const text = (isText ? bytesToText(hex) : null) ?? `0x${hex.toUpperCase()}`;
    if (text.length <= MAX_BYTES_TEXT_LENGTH) return printLiteral(text);
    if (!column.warnings.includes(cutWarning)) column.warnings.push(cutWarning);
    return printLiteral(`${text.slice(0, MAX_BYTES_TEXT_LENGTH).replace(/\p{Cs}$/u, '')}…`);
  });
}

function fitText(column: ParsedColumn, cells: readonly Cell[]): readonly string[] {
  const { type } = column.definition;
  // Outside strict mode, MySQL stores '' for a value that is not a member, and a dump repeats it.
  if ('members' in type && !type.members.includes('') && cells.some(({ value }) => value === ''))
    changeType(
      column,
      { ...type, members: [...type.members, ''] },
      'because it holds empty values',
    );
  return cells.map(({ kind, value, text }) => {
    if (kind === 'bytes') return printLiteral(bytesToValue(value, false));
    const spelled = kind === 'string' ? spellAsMysql(column.sourceType, value) : value;
    return spelled === value ? text : printLiteral(spelled);
  });
}

/** A hand-written file can spell a TIME or a SET in ways that their text would not match. */
function spellAsMysql({ source, members = [], width = 0 }: AdaptedType, value: string): string {
  if (source === 'SET') {
    const given = value.toLowerCase().split(',');
    const known = members.filter((each) => given.includes(each.toLowerCase()));
    return known.length === new Set(given).size ? known.join(',') : value;
  }
  const time = source === 'TIME' && /^(\d\d?):(\d\d?)(?::(\d\d?)(?:\.(\d+))?)?$/.exec(value);
  if (!time) return value;
  const whole = time
    .slice(1, 4)
    .map((part = '') => part.padStart(2, '0'))
    .join(':');
  const fraction = (time[4] ?? '').replace(/0+$/, '').padEnd(width, '0');
  return fraction ? `${whole}.${fraction}` : whole;
}

function fitDates(column: ParsedColumn, cells: readonly Cell[], isKey: boolean): readonly string[] {
  const zeroDates = cells.filter(({ value }) => isZeroDate(value));
  if (zeroDates.length === 0) return cells.map(({ text }) => text);
  if (isKey || zeroDates.some(({ value }) => /[1-9]/.test(value))) {
    const reason = `because ${zeroDates[0]?.value} is not a valid date`;
    changeType(column, { kind: 'varchar', length: 26 }, reason, 'DATE');
    return cells.map(({ text }) => text);
  }
  column.definition = { ...column.definition, notNull: false };
  column.allowsNull = true;
  column.warnings.push('Zero dates were imported as NULL.');
  return cells.map(({ text, value }) => (isZeroDate(value) ? 'NULL' : text));
}

/** Returns the decimal digits of a cell in a numeric column, or null if it has none. */
function numberOf({ sourceType }: ParsedColumn, cell: Cell): string | null {
  // A BIT column reads a string as bytes. '0' and '1' would not fit in BIT(1), so they are digits.
  const isBits = sourceType.source === 'BIT' && cell.kind === 'string';
  const isDigit = sourceType.type.kind === 'boolean' && /^[01]$/.test(cell.value);
  if (cell.kind === 'bytes' || (isBits && !isDigit)) return String(bytesToValue(hexOf(cell), true));
  return /^-?\d+(?:\.\d+)?$/.test(cell.value) ? cell.value : null;
}

/** The length of the longest DECIMAL: 65 digits, a sign and a point. */
const NUMBER_TEXT: ColumnType = { kind: 'varchar', length: 67 };
const TO_KEEP_DIGITS = 'which keeps every digit';

function fitNumbers(column: ParsedColumn, cells: readonly Cell[]): readonly string[] {
  const numbers = cells.map((cell) => numberOf(column, cell));
  const known = numbers.filter((each) => each !== null);
  const { type } = column.definition;
  if (
    type.kind === 'bigint' &&
    known.some((each) => Math.abs(Number(each)) > Number.MAX_SAFE_INTEGER)
  )
    changeType(column, NUMBER_TEXT, TO_KEEP_DIGITS, 'DIGITS');
  // A DECIMAL that has a warning was reduced to the supported precision.
  if (type.kind === 'decimal' && column.sourceType.warning) fitDecimal(column, type.scale, known);
  return cells.map(({ text }, i) => {
    const number = numbers[i] ?? null;
    // A number with an exponent keeps it, because its digits can be very many.
    if (/^[-\d.]+e/i.test(text)) return type.kind === 'double' ? printLiteral(text) : text;
    return number === null ? text : printLiteral(toNumberValue(number));
  });
}

function fitDecimal(column: ParsedColumn, scale: number, numbers: readonly string[]): void {
  const digits = TYPE_LIMITS.decimal;
  const parts = numbers.map((each) => each.split('.'));
  const before = max(parts, ([whole = '']) => whole.replace(/^-?0*/, '').length) ?? 0;
  const after = max(parts, ([, fraction = '']) => fraction.replace(/0*$/, '').length) ?? 0;
  const fitted = Math.max(after, Math.min(scale, digits - before));
  if (before + after > digits) changeType(column, NUMBER_TEXT, TO_KEEP_DIGITS, 'DIGITS');
  else if (fitted !== scale)
    changeType(
      column,
      { kind: 'decimal', digits, scale: fitted },
      'which holds all its values',
      'DECIMAL',
    );
}
