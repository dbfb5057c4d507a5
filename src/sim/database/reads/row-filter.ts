import { isKeyBefore, type Key, type Value } from '../ids.ts';
import type { ComparisonOperator, WhereCondition } from '../statements/select.ts';
import { comparisonKey } from './collation.ts';
import { matchesLike } from './like.ts';

/** A WHERE condition with its column resolved to an index. A scan evaluates it for each row. */
export type RowFilter =
  | {
      readonly column: number;
      readonly is: Exclude<WhereCondition['is'], 'any'>;
      readonly value: Value;
      /**
       * If true, text is compared by collation, and `value` is already a collation key unless it is
       * a LIKE pattern.
       */
      readonly collated: boolean;
    }
  | { readonly is: 'any'; readonly of: readonly (readonly RowFilter[])[] };

/** True if the row satisfies every filter. A comparison with NULL is never true. */
export const matchesFilters = (values: readonly Value[], checks: readonly RowFilter[]): boolean =>
  checks.every((filter) =>
    filter.is === 'any'
      ? filter.of.some((alternative) => matchesFilters(values, alternative))
      : matchesFilter(values[filter.column] ?? null, filter),
  );

function matchesFilter(
  actual: Value,
  { is, value, collated }: Exclude<RowFilter, { is: 'any' }>,
): boolean {
  if (is === 'null') return actual === null;
  if (is === 'not-null') return actual !== null;
  if (actual === null || value === null) return false;
  if (is === 'like' || is === 'not-like') {
    return matchesLike(String(actual), String(value), collated) === (is === 'like');
  }
  return evaluateComparison(comparisonKey(actual, collated), is, value);
}

function evaluateComparison(a: Key, is: ComparisonOperator, b: Key): boolean {
  switch (is) {
    case '=':
      return a === b;
    case '!=':
      return a !== b;
    case '<':
      return isKeyBefore(a, b);
    case '<=':
      return !isKeyBefore(b, a);
    case '>':
      return isKeyBefore(b, a);
    case '>=':
      return !isKeyBefore(a, b);
  }
}
