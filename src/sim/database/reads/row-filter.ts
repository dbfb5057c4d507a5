import { isKeyBefore, type Key, type Value } from '../ids.ts';
import type { ComparisonOperator, WhereCondition } from '../statements/select.ts';
import { comparisonKey } from './collation.ts';
import { matchesLike } from './like.ts';

/** A condition with its column found: what a scan checks row by row. */
export type RowFilter =
  | {
      readonly column: number;
      readonly is: Exclude<WhereCondition['is'], 'any'>;
      readonly value: Value;
      /** Text is compared by its rank; the value is one, but for a pattern. */
      readonly collated: boolean;
    }
  | { readonly is: 'any'; readonly of: readonly (readonly RowFilter[])[] };

/** Whether a row's values satisfy every check; a comparison with NULL is never true. */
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
