/**
 * A statement gives MySQL's result, or is refused by name. The modules in this folder find the cases
 * in which the engine's simpler rules would give another result. They apply to `exact` tables.
 */

import { err, ok, type Result } from '../../engine/result.ts';
import { charsetOf, DEFAULT_COLLATION, holdsText } from '../collation/families.ts';
import { comparisonKey } from '../collation/sort-keys.ts';
import type { Key, Value } from '../ids.ts';
import { rejectUnsupported } from '../refusal.ts';
import { coerceToColumnType } from '../statements/coerce.ts';
import { isNumberType, isTextType } from '../statements/column-type.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import { printLiteral } from '../statements/print-tokens.ts';
import type { Column, Table } from '../statements/table.ts';
import { ALL_STAND_INS, standInOf } from '../statements/table.ts';
import { toStoredValue } from '../statements/typed-value.ts';
import { isJson, normalizeJson } from './json.ts';
import { rejectStandIns } from './stand-ins.ts';

/** Applies MySQL's implicit conversions. Bytes keep their trailing spaces, and a BIT reads text as bytes. */
export const coerceForColumn = (table: Table, column: Column, value: Value): Value =>
  table.exact && (column.collate === 'binary' || standInOf(table, column) === 'bit')
    ? value
    : coerceToColumnType(column, value);

export const NO_OTHER_VALUES = 'Redoscope takes no other value.';

/** Converts a literal to the value that a table's column stores. */
export function toColumnValue(
  table: Table,
  column: Column,
  literal: Value,
  isImport = false,
): Result<Value> {
  const { collate = DEFAULT_COLLATION, type } = column;
  if (!table.exact || literal === null)
    return toStoredValue(column, literal, table.collated === true);
  if ('members' in type) return toMember(column, type.members, literal, collate);
  const stored = toStoredValue(
    column,
    table.constraints ? adaptToStandIn(table, column, literal, isImport) : literal,
  );
  // MySQL reads more spellings of a number or a date, and has wider types.
  if (!isTextType(type)) return stored.ok ? stored : err(`${stored.problem} ${NO_OTHER_VALUES}`);
  const isChecked = !isImport && (column.collate || 'isTiny' in type) && !standInOf(table, column);
  const problem = stored.ok && isChecked && validateText(column, `${stored.value}`, collate);
  return problem ? err(problem) : stored;
}

function toMember(column: Column, members: readonly string[], literal: Key, collate: string) {
  const key =
    typeof literal === 'string' &&
    comparisonKey(collate === 'binary' ? literal : literal.replace(/ +$/, ''), collate);
  const member =
    members.find((each) => each === literal) ??
    members.find((each) => comparisonKey(each, collate) === key) ??
    (/^[1-9]\d*$/.test(String(literal)) ? members[Number(literal) - 1] : undefined);
  return member === undefined
    ? err(
        `Column ${column.name} is ${printColumnType(column.type)}: Redoscope needs one of these values.`,
      )
    : ok(member);
}

function validateText({ name, type }: Column, text: string, collate: string): string | null {
  const maxBytes =
    'isTiny' in type ? 255 : collate === 'binary' && 'length' in type ? type.length : null;
  const bytes = maxBytes === null ? 0 : new TextEncoder().encode(text).length;
  // MySQL pads a binary CHAR with zero bytes.
  if (maxBytes !== null && (type.kind === 'char' ? bytes !== maxBytes : bytes > maxBytes))
    return `Column ${name} holds ${maxBytes} bytes, but this value has ${bytes}: Redoscope neither cuts nor pads it.`;
  return holdsText(collate, text)
    ? null
    : `Column ${name} has the character set ${charsetOf(collate)}, in which Redoscope cannot store a character of this value: declare it CHARACTER SET utf8mb4.`;
}

function adaptToStandIn(table: Table, column: Column, literal: Key, isImport: boolean): Key {
  const text = String(literal);
  const refuseUnless = (isExact: boolean, suggestion: string): Key => {
    if (!isExact)
      rejectStandIns(
        table,
        column,
        ALL_STAND_INS,
        `The value ${printLiteral(literal).slice(0, 40)} for`,
        suggestion,
      );
    return literal;
  };
  switch (standInOf(table, column)) {
    case 'json':
      // A statement does not say whether a decimal number was quoted.
      refuseUnless(
        isImport || (typeof literal === 'string' && !/^-?\d+\.\d+$|^-?[\d.]+e/.test(text)),
        'write an object or an array, in quotes',
      );
      return isJson(text) ? normalizeJson(text, isImport) : text;
    case 'bit':
      return refuseUnless(typeof literal === 'number', 'write a whole number without quotes');
    case 'set':
      return refuseUnless(typeof literal === 'string', 'name its members');
    case 'decimal': {
      const scale = 'scale' in column.type ? (column.type.scale ?? 0) : 0;
      const fraction = /\.(\d*?)0*\s*$/.exec(text)?.[1] ?? '';
      return refuseUnless(fraction.length <= scale, `use at most ${scale} decimal places`);
    }
    default:
      return literal;
  }
}

/** Refuses `to = from` if MySQL would convert the value in a way that Redoscope does not. */
export function requireExactCopy(table: Table, to: Column, from: Column): void {
  if (!table.exact || to === from) return;
  const [source, target] = [from.type, to.type];
  const isDate = (type: Column['type']) => !isTextType(type) && !isNumberType(type);
  const isExact =
    standInOf(table, to) === standInOf(table, from) &&
    !('members' in source && !isTextType(target)) &&
    !('members' in target && !isTextType(source)) &&
    !(isDate(source) && isNumberType(target)) &&
    !(isDate(target) && isNumberType(source)) &&
    !((source.kind === 'double' || 'zerofill' in source) && isTextType(target)) &&
    (to.collate === 'binary') === (from.collate === 'binary');
  if (!isExact)
    rejectUnsupported(
      `Copying ${from.name} to ${to.name}, which has another type,`,
      'assign a literal value',
    );
}
