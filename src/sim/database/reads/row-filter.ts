import { err, ok, type Result } from '../../engine/result.ts';
import { comparisonKey } from '../collation.ts';
import { isKeyBefore, type Key, type Value } from '../ids.ts';
import { DIVISION_BY_ZERO_MESSAGE } from '../statements/arithmetic.ts';
import type { ComparisonOperator, WhereCondition } from '../statements/select.ts';
import {
  comparisonDividesByZero,
  type ExpressionFilter,
  matchesExpressionFilter,
} from './conditions/expression-filter.ts';
import { matchesLike } from './like.ts';

/** A WHERE condition with its column resolved to an index. A scan evaluates it for each row. */
export type RowFilter =
  | {
      readonly column: number;
      readonly is: Exclude<WhereCondition['is'], 'any' | 'compare'>;
      readonly value: Value;
      /**
       * If true, text is compared by collation, and `value` is already a collation key unless it is
       * a LIKE pattern.
       */
      readonly collated: boolean;
    }
  | ExpressionFilter
  | { readonly is: 'any'; readonly of: readonly (readonly RowFilter[])[] };

/** True if the row satisfies every filter. A comparison with NULL is never true. */
export const matchesFilters = (values: readonly Value[], checks: readonly RowFilter[]): boolean =>
  checks.every((filter) => {
    if (filter.is === 'any')
      return filter.of.some((alternative) => matchesFilters(values, alternative));
    return filter.is === 'compare'
      ? matchesExpressionFilter(values, filter)
      : matchesFilter(values[filter.column] ?? null, filter);
  });

/**
 * Like `matchesFilters`, but a division by zero is an error, as in an UPDATE or DELETE under MySQL's
 * strict mode. AND and OR are evaluated from left to right, and stop once their result is known.
 */
export function matchesFiltersStrictly(
  values: readonly Value[],
  checks: readonly RowFilter[],
): Result<boolean> {
  for (const filter of checks) {
    const matches = matchesFilterStrictly(values, filter);
    if (!matches.ok || !matches.value) return matches;
  }
  return ok(true);
}

function matchesFilterStrictly(values: readonly Value[], filter: RowFilter): Result<boolean> {
  if (filter.is === 'compare' && comparisonDividesByZero(values, filter))
    return err(DIVISION_BY_ZERO_MESSAGE);
  if (filter.is !== 'any') return ok(matchesFilters(values, [filter]));
  for (const alternative of filter.of) {
    const matches = matchesFiltersStrictly(values, alternative);
    if (!matches.ok || matches.value) return matches;
  }
  return ok(false);
}

function matchesFilter(
  actual: Value,
  { is, value, collated }: Exclude<RowFilter, { is: 'any' | 'compare' }>,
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
