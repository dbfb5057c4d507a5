import type { Value } from '../../sim/database/ids.ts';
import type { WhereCondition } from '../../sim/database/statements/select.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { columnComparator, type ValueComparator } from './collation.ts';
import { normalizeDateTime, toStoredValue } from './value-conversion.ts';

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
  const index = columnIndexOf(table, condition.column);
  const value = values[index] ?? null;
  if (!('value' in condition)) return (value === null) === (condition.is === 'null');
  if (value === null) return false;
  const compare = columnComparator(table, index);
  if (condition.is === 'like') return matchesLikePattern(compare, String(value), condition.value);
  if (condition.is === 'not-like')
    return !matchesLikePattern(compare, String(value), condition.value);
  const { type } = table.columns[index] ?? {};
  const isTime = table.exactTimes && /^(?:date|time)/.test(type?.kind ?? '');
  const order = isTime
    ? compare(normalizeDateTime(`${value}`, 6), normalizeDateTime(`${condition.value}`, 6))
    : compare(value, toStoredValue(type, condition.value));
  return satisfiesOperator(order, condition.is);
}

function satisfiesOperator(order: number, operator: string): boolean {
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
      i < text.length && (part === '_' || compare(text[i] ?? '', literal) === 0);
    matchedLengths =
      part === '%'
        ? Array.from({ length: text.length + 1 - minLength }, (_, i) => minLength + i)
        : matchedLengths.filter(isNext).map((i) => i + 1);
  }
  return matchedLengths.at(-1) === text.length;
}
