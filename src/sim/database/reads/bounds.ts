import { isBefore, type Key } from '../ids.ts';
import type { Comparison, Condition } from '../statements/select.ts';
import { sameName, type Table } from '../statements/table.ts';
import type { KeyRange } from './tree.ts';

/** A comparison that bounds a key, as all but `!=` do. */
export interface Bound {
  readonly is: Comparison;
  readonly value: Key;
}

const everything: KeyRange = { from: null, fromOpen: false, to: null, toOpen: false, next: null };

/** The keys within all bounds; there may be none. */
export function rangeWithin(bounds: readonly Bound[]): KeyRange {
  let range = everything;
  for (const { is, value } of bounds) {
    if (is === '=' || is === '>' || is === '>=') range = withLowerBound(range, value, is === '>');
    if (is === '=' || is === '<' || is === '<=') range = withUpperBound(range, value, is === '<');
  }
  return range;
}

export function withLowerBound(range: KeyRange, from: Key, fromOpen: boolean): KeyRange {
  if (range.from !== null && isBefore(from, range.from)) return range;
  const open = fromOpen || (range.from === from && range.fromOpen);
  return { ...range, from, fromOpen: open };
}

export function withUpperBound(range: KeyRange, to: Key, toOpen: boolean): KeyRange {
  if (range.to !== null && isBefore(range.to, to)) return range;
  const open = toOpen || (range.to === to && range.toOpen);
  return { ...range, to, toOpen: open };
}

/** The range of a WHERE that only bounds a key of whole numbers; null for any other. */
export function simpleKeyRange(
  { columns, key }: Table,
  where: readonly Condition[],
): KeyRange | null {
  const column = columns[key];
  if (column?.type.kind !== 'int' && column?.type.kind !== 'bigint') return null;
  const isKeyBound = (condition: Condition): condition is Condition & Bound =>
    'value' in condition &&
    typeof condition.value === 'number' &&
    condition.is !== '!=' &&
    sameName(condition.column, column.name);
  return where.every(isKeyBound) ? rangeWithin(where) : null;
}
