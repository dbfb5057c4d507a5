/** Refuses the conditions and expressions that MySQL would evaluate with other conversions. */

import { charsetOf, DEFAULT_COLLATION, holdsText } from '../collation/families.ts';
import type { Key } from '../ids.ts';
import { rejectUnsupported } from '../refusal.ts';
import { isNumberType, isTextType } from '../statements/column-type.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import { printLiteral } from '../statements/print-tokens.ts';
import type { ArithmeticExpr, ColumnComparison } from '../statements/select.ts';
import {
  ALL_STAND_INS,
  type Column,
  isSameName,
  type StandIn,
  standInOf,
  type Table,
} from '../statements/table.ts';
import { OPAQUE, rejectStandIns } from './stand-ins.ts';

/** The literals that MySQL compares with a stand-in as Redoscope does, and how to write one. */
const LITERAL_FORMS: Partial<Record<StandIn, readonly [form: RegExp, example: string]>> = {
  time: [/^'\d\d(?::[0-5]\d){2}(?:\.\d{1,6})?'$/, "'09:30:00'"],
  date: [/^'\d{4}-\d\d-\d\d(?: \d\d:\d\d:\d\d(?:\.\d+)?)?'$/, "'2024-12-31'"],
  digits: [/^('?)(?:0|-?[1-9]\d*)(?:\.\d+)?\1$/, "'12345'"],
  year: [/^('?)(?:19|20|21)\d\d\1$/, '2024'],
  bit: [/^\d+$/, '1'],
  set: [/^'/, "'a,b'"],
};

export const isNumberLiteral = ({ value, isNumber }: ColumnComparison): boolean =>
  typeof value === 'number' || isNumber === true;

/** JavaScript's numbers distinguish decimals of at most this many digits. */
const MAX_EXACT_DIGITS = 15;

const countDigits = (value: Key): number =>
  String(value)
    .replace(/\.(\d*?)0*$/, '$1')
    .replace(/^\D*0*/, '').length;

/** Returns what to write instead, if the column cannot be compared with the literal. */
function adviseOnLiteral(table: Table, column: Column, condition: ColumnComparison) {
  const { type, collate = DEFAULT_COLLATION } = column;
  const { value } = condition;
  const isNumber = isNumberLiteral(condition);
  const [form, example] = LITERAL_FORMS[standInOf(table, column) ?? 'json'] ?? [];
  if (form) return !form.test(isNumber ? `${value}` : `'${value}'`) && `write it like ${example}`;
  if ('members' in type && isNumber) return 'name the member, in quotes';
  if (isTextType(type))
    return !holdsText(collate, `${value}`) && `use only characters that ${charsetOf(collate)} has`;
  return isNumberType(type) && typeof value === 'string' && adviseOnNumber(type, value, isNumber);
}

function adviseOnNumber(type: Column['type'], value: string, isNumber: boolean) {
  if (type.kind !== 'double')
    return countDigits(value) > MAX_EXACT_DIGITS && `use at most ${MAX_EXACT_DIGITS} digits`;
  const decimals = value.split('.')[1]?.length ?? 0;
  return (
    type.scale !== undefined &&
    (!isNumber || decimals > type.scale) &&
    `write a number with at most ${type.scale} decimal places, without quotes`
  );
}

export function requireExactComparison(table: Table, column: Column, condition: ColumnComparison) {
  rejectStandIns(table, column, OPAQUE, 'Comparing', 'test it with IS NULL, or use another column');
  const advice = adviseOnLiteral(table, column, condition);
  const { value } = condition;
  const literal = isNumberLiteral(condition) ? `${value}` : printLiteral(value).slice(0, 40);
  if (advice) rejectUnsupported(`Comparing the column ${column.name} with ${literal}`, advice);
}

export function requireExactLike(table: Table, column: Column, pattern: string): void {
  const { name, type, collate = DEFAULT_COLLATION } = column;
  rejectStandIns(table, column, [...OPAQUE, 'bit', 'year'], 'LIKE on');
  if (type.kind === 'double' || type.kind === 'decimal' || 'zerofill' in type)
    rejectUnsupported(`LIKE on the ${printColumnType(type)} column ${name}`, 'use =, < or >');
  // MySQL converts a number or a date to latin1.
  if (!holdsText(isTextType(type) ? collate : 'ascii', pattern))
    rejectUnsupported(`A pattern with characters that ${name} cannot hold`, 'remove them');
}

export function requireExactColumnPair(table: Table, a: Column, b: Column): void {
  for (const column of [a, b])
    rejectStandIns(
      table,
      column,
      ALL_STAND_INS.filter(
        (each) => each !== 'time' || standInOf(table, a) !== standInOf(table, b),
      ),
      'Comparing another column with',
      'compare it with a literal value',
    );
  if ((a.collate ?? DEFAULT_COLLATION) !== (b.collate ?? DEFAULT_COLLATION))
    rejectUnsupported(
      `Comparing ${a.name} and ${b.name}, which have different collations,`,
      'compare each with a literal value',
    );
}

/** Lists the columns that an expression reads. */
function operandsOf(table: Table, term: ArithmeticExpr): readonly Column[] {
  if (typeof term !== 'object' || term === null) return [];
  if ('op' in term) return [...operandsOf(table, term.left), ...operandsOf(table, term.right)];
  const name = 'of' in term ? term.of : term.inserted;
  return table.columns.filter((column) => isSameName(column.name, name));
}

/** `target` is the column that the result is assigned to. Without one, it is compared. */
export function requireExactArithmetic(table: Table, term: ArithmeticExpr, target?: Column): void {
  if (!table.exact) return;
  for (const column of operandsOf(table, term)) {
    const { name, type } = column;
    rejectStandIns(table, column, ALL_STAND_INS, 'Arithmetic on', 'use a literal value');
    // MySQL compares a result of FLOAT(m,d) with a tolerance.
    if (!isNumberType(type) || (type.kind === 'double' && type.scale !== undefined && !target))
      rejectUnsupported(
        `This expression with the ${printColumnType(type).slice(0, 40)} column ${name}`,
        'use a literal value',
      );
  }
  if (target && !isNumberType(target.type))
    rejectUnsupported(
      `Assigning a calculation to ${target.name}, which is not numeric,`,
      'use a literal value',
    );
}
