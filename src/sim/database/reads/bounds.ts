import { isKeyBefore, type Key } from '../ids.ts';
import type { ComparisonOperator, WhereCondition } from '../statements/select.ts';
import { isSameName, type Table } from '../statements/table.ts';
import type { KeyRange } from './tree.ts';
import { rangeOfKey } from './tree.ts';

/** A comparison that limits the range of a key. Every operator except `!=` does so. */
export interface KeyBound {
  readonly is: ComparisonOperator;
  readonly value: Key;
}

const FULL_RANGE = rangeOfKey(null);

/** Returns the key range that satisfies all bounds. The range may be empty. */
export function rangeFromBounds(bounds: readonly KeyBound[]): KeyRange {
  let range = FULL_RANGE;
  for (const { is, value } of bounds) {
    if (is === '=' || is === '>' || is === '>=') range = withLowerBound(range, value, is === '>');
    if (is === '=' || is === '<' || is === '<=') range = withUpperBound(range, value, is === '<');
  }
  return range;
}

export function withLowerBound(range: KeyRange, from: Key, fromOpen: boolean): KeyRange {
  if (range.from !== null && isKeyBefore(from, range.from)) return range;
  const open = fromOpen || (range.from === from && range.fromOpen);
  return { from, fromOpen: open, to: range.to, toOpen: range.toOpen, next: range.next };
}

export function withUpperBound(range: KeyRange, to: Key, toOpen: boolean): KeyRange {
  if (range.to !== null && isKeyBefore(range.to, to)) return range;
  const open = toOpen || (range.to === to && range.toOpen);
  return { from: range.from, fromOpen: range.fromOpen, to, toOpen: open, next: range.next };
}

/**
 * Returns the key range of a WHERE clause that consists only of bounds on an INT or BIGINT primary
 * key. Returns null for any other clause.
 */
export function simpleKeyRange(
  { columns, key }: Table,
  where: readonly WhereCondition[],
): KeyRange | null {
  const column = columns[key];
  if (column?.type.kind !== 'int' && column?.type.kind !== 'bigint') return null;
  const isKeyBound = (condition: WhereCondition): condition is WhereCondition & KeyBound =>
    'value' in condition &&
    typeof condition.value === 'number' &&
    condition.is !== '!=' &&
    isSameName(condition.column, column.name);
  return where.every(isKeyBound) ? rangeFromBounds(where) : null;
}
