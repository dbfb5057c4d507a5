import type { Key, Value } from '../../sim/database/ids.ts';
import type {
  ArithmeticExpr,
  ColumnComparison,
  ExpressionComparison,
  WhereCondition,
} from '../../sim/database/statements/select.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { applyOperator, type Numeric, parseDecimal, toDouble } from './arithmetic.ts';
import { columnComparator, type ValueComparator } from './collation.ts';
import { normalizeDateTime, toDisplayValue, toStoredValue } from './value-conversion.ts';

export const equalsIgnoreCase = (a: string, b: string): boolean =>
  a.toLowerCase() === b.toLowerCase();

export const columnIndexOf = (table: Table, name: string): number =>
  table.columns.findIndex((column) => equalsIgnoreCase(column.name, name));

/** Evaluates a WHERE condition against a row. */
export function meetsCondition(
  table: Table,
  values: readonly Value[],
  condition: WhereCondition,
): boolean {
  if (condition.is === 'any')
    return condition.of.some((all) => all.every((each) => meetsCondition(table, values, each)));
  if (condition.is === 'compare') return meetsComparison(table, values, condition);
  const index = columnIndexOf(table, condition.column);
  const value = values[index] ?? null;
  if (!('value' in condition)) return (value === null) === (condition.is === 'null');
  if (value === null) return false;
  const compare = columnComparator(table, index);
  return condition.is === 'like' || condition.is === 'not-like'
    ? matchesLikePattern(compare, String(value), condition.value) === (condition.is === 'like')
    : meetsLiteral(table, index, value, condition as ColumnComparison);
}

function meetsLiteral(
  table: Table,
  index: number,
  value: Key,
  condition: ColumnComparison,
): boolean {
  const compare = columnComparator(table, index);
  const { type } = table.columns[index] ?? {};
  if (
    table.exact &&
    /char|text/.test(type?.kind ?? '') &&
    (condition.isNumber || typeof condition.value === 'number')
  )
    return satisfiesOperator(numberInText(`${value}`) - Number(condition.value), condition.is);
  if (type?.kind === 'double' && type.scale !== undefined)
    return satisfiesOperator(
      Number(toDisplayValue(type, value)) - Number(condition.value),
      condition.is,
    );
  const isTime = table.exactTimes && /^(?:date|time)/.test(type?.kind ?? '');
  const order = isTime
    ? compare(normalizeDateTime(`${value}`, 6), normalizeDateTime(`${condition.value}`, 6))
    : compare(value, toStoredValue(type, condition.value));
  return satisfiesOperator(order, condition.is);
}

/** MySQL reads as much of a text as makes a number, after any spaces and tabs. */
const numberInText = (text: string): number =>
  /^[ \t]*[\d.+-]/.test(text) && !text.includes('Infinity') ? Number.parseFloat(text) || 0 : 0;

/** Returns the index of the column that an expression consists of, or -1 for any other expression. */
const plainColumnIndex = (table: Table, term: ArithmeticExpr): number =>
  typeof term === 'object' && term !== null && 'of' in term ? columnIndexOf(table, term.of) : -1;

function evaluateNumber(
  table: Table,
  values: readonly Value[],
  term: ArithmeticExpr,
): Numeric | null {
  if (term === null) return null;
  if (typeof term !== 'object') return parseDecimal(term);
  if ('op' in term) {
    const a = evaluateNumber(table, values, term.left);
    const b = evaluateNumber(table, values, term.right);
    return a === null || b === null ? null : applyOperator(a, term.op, b);
  }
  const index = plainColumnIndex(table, term);
  const type = table.columns[index]?.type;
  const value = values[index] ?? null;
  if (value === null) return null;
  return type?.kind === 'double' ? Number(value) : parseDecimal(toDisplayValue(type, value) ?? 0);
}

/** The order of a comparison's two sides, or the number of sides that are NULL. */
type SideOrder = { readonly order: number } | { readonly nulls: number };

function orderOf<T>(a: T | null, b: T | null, compare: (a: T, b: T) => number): SideOrder {
  if (a === null || b === null) return { nulls: a === b ? 2 : 1 };
  return { order: compare(a, b) };
}

function compareSides(
  table: Table,
  values: readonly Value[],
  { left, right }: ExpressionComparison,
): SideOrder {
  const [i, j] = [plainColumnIndex(table, left), plainColumnIndex(table, right)];
  const kind = table.columns[i]?.type.kind ?? '';
  const [x = null, y = null] = [values[i], values[j]];
  const compare = columnComparator(table, i === table.key ? j : i);
  if (/char|text/.test(kind)) return orderOf(x, y, compare);
  if (/date|time/.test(kind))
    return orderOf(x, y, (a, b) =>
      compare(normalizeDateTime(`${a}`, 6), normalizeDateTime(`${b}`, 6)),
    );
  return orderOf(
    evaluateNumber(table, values, left),
    evaluateNumber(table, values, right),
    (a, b) => toDouble(applyOperator(a, '-', b) ?? 0),
  );
}

function meetsComparison(
  table: Table,
  values: readonly Value[],
  condition: ExpressionComparison,
): boolean {
  const { op } = condition;
  const sides = compareSides(table, values, condition);
  if (!op.endsWith('<=>')) return 'order' in sides && satisfiesOperator(sides.order, op);
  return ('order' in sides ? sides.order === 0 : sides.nulls === 2) === (op === '<=>');
}

export function satisfiesOperator(order: number, operator: string): boolean {
  switch (operator) {
    case '=':
      return order === 0;
    case '!=':
      return order !== 0;
    case '<':
      return order < 0;
    case '<=':
      return order <= 0;
    case '>':
      return order > 0;
    default:
      return order >= 0;
  }
}

/**
 * Evaluates LIKE. After each element of the pattern, `matchedLengths` holds the lengths of the text
 * prefixes that match so far.
 */
function matchesLikePattern(compare: ValueComparator, value: string, pattern: string): boolean {
  const text = [...value.normalize('NFC')];
  let matchedLengths: readonly number[] = [0];
  for (const part of pattern.normalize('NFC').match(/\\.|./gsu) ?? []) {
    const [minLength = text.length + 1] = matchedLengths;
    const literal = part.replace(/^\\(?=.)/su, '');
    const isNext = (i: number): boolean =>
      i < text.length && (part === '_' || compare(`${text[i]}.`, `${literal}.`) === 0);
    matchedLengths =
      part === '%'
        ? Array.from({ length: text.length + 1 - minLength }, (_, i) => minLength + i)
        : matchedLengths.filter(isNext).map((i) => i + 1);
  }
  return matchedLengths.at(-1) === text.length;
}
