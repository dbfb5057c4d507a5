import type { Value } from '../../sim/database/ids.ts';
import type { WhereCondition } from '../../sim/database/statements/select.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { type Compare, comparing } from './comparing.ts';
import { moment, toStoredValue } from './typed.ts';

/** Whether two names are one. */
export const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

export const columnIndexOf = (table: Table, name: string): number =>
  table.columns.findIndex((column) => same(column.name, name));

/** Whether a condition is true of a row. */
export function meetsCondition(
  table: Table,
  values: readonly Value[],
  condition: WhereCondition,
): boolean {
  if (condition.is === 'any')
    return condition.of.some((all) => all.every((each) => meetsCondition(table, values, each)));
  const at = columnIndexOf(table, condition.column);
  const value = values[at] ?? null;
  if (!('value' in condition)) return (value === null) === (condition.is === 'null');
  if (value === null) return false;
  const compare = comparing(table, at);
  if (condition.is === 'like') return fits(compare, String(value), condition.value);
  if (condition.is === 'not-like') return !fits(compare, String(value), condition.value);
  const { type } = table.columns[at] ?? {};
  const isTime = table.exactTimes && /^(?:date|time)/.test(type?.kind ?? '');
  const order = isTime
    ? compare(moment(`${value}`, 6), moment(`${condition.value}`, 6))
    : compare(value, toStoredValue(type, condition.value));
  return isSo(order, condition.is);
}

function isSo(order: number, is: string): boolean {
  switch (is) {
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

/** A text against a pattern, part by part: how much of the text can be used up by then. */
function fits(compare: Compare, value: string, pattern: string): boolean {
  const text = [...value.normalize('NFC')];
  let used: readonly number[] = [0];
  for (const part of pattern.normalize('NFC').match(/\\.|./gsu) ?? []) {
    const [minLength = text.length + 1] = used;
    const literal = part.replace(/^\\(?=.)/su, '');
    const isNext = (i: number): boolean =>
      i < text.length && (part === '_' || compare(text[i] ?? '', literal) === 0);
    used =
      part === '%'
        ? Array.from({ length: text.length + 1 - minLength }, (_, i) => minLength + i)
        : used.filter(isNext).map((i) => i + 1);
  }
  return used.at(-1) === text.length;
}
