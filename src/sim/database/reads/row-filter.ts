import { err, ok, type Result } from '../../engine/result.ts';
import { requireKnownEquality, requireKnownOrder } from '../collation/doubts.ts';
import { type Collation, comparisonKey } from '../collation/sort-keys.ts';
import { isKeyBefore, type Key, type Value } from '../ids.ts';
import { rejectUnsupported } from '../refusal.ts';
import { DIVISION_BY_ZERO_MESSAGE } from '../statements/arithmetic.ts';
import { printLiteral } from '../statements/print-tokens.ts';
import type { ComparisonOperator, WhereCondition } from '../statements/select.ts';
import {
  comparisonDividesByZero,
  type ExpressionFilter,
  matchesExpressionFilter,
} from './conditions/expression-filter.ts';
import { matchesLike } from './like.ts';

/** A WHERE condition with its column resolved to an index. */
export interface ColumnFilter {
  readonly column: number;
  readonly is: Exclude<WhereCondition['is'], 'any' | 'compare'>;
  readonly value: Value;
  /** If set, `value` is already a comparison key, unless it is a LIKE pattern. */
  readonly collation: Collation;
  /** The literal as it was written, if it is text. */
  readonly text?: string;
  /** Set if the column is text and `value` a number. MySQL then compares them as numbers. */
  readonly isNumeric?: true;
  /** Set if the B+tree's order does not say which keys pass the filter. */
  readonly needsScan?: true;
}

/** A planned WHERE condition, which a scan evaluates for each row. */
export type RowFilter =
  | ColumnFilter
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
  if ('isNumeric' in filter) requireNumber(values[filter.column] ?? null);
  if (filter.is !== 'any') return ok(matchesFilters(values, [filter]));
  for (const alternative of filter.of) {
    const matches = matchesFiltersStrictly(values, alternative);
    if (!matches.ok || matches.value) return matches;
  }
  return ok(false);
}

/** Matches the part of a text that MySQL reads as a number. Text without one counts as 0. */
const LEADING_NUMBER = /^[ \t]*[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?/i;

const leadingNumberOf = (text: Key): number => Number(LEADING_NUMBER.exec(`${text}`)?.[0] ?? 0) + 0;

function requireNumber(text: Value): void {
  if (
    text === null ||
    (/^ *$/.test(`${text}`.replace(LEADING_NUMBER, '')) && Number.isFinite(leadingNumberOf(text)))
  )
    return;
  rejectUnsupported(
    `Comparing the text ${printLiteral(text).slice(0, 40)} with a number in a statement that writes`,
    'MySQL fails on it too, so change that row, or start the WHERE with a <> that excludes it',
  );
}

function matchesFilter(
  actual: Value,
  { is, value, collation, text = '', isNumeric }: ColumnFilter,
): boolean {
  if (is === 'null') return actual === null;
  if (is === 'not-null') return actual !== null;
  if (actual === null || value === null) return false;
  if (is === 'like' || is === 'not-like') {
    return matchesLike(String(actual), String(value), collation) === (is === 'like');
  }
  if (isNumeric) return evaluateComparison(leadingNumberOf(actual), is, value);
  (is === '=' || is === '!=' ? requireKnownEquality : requireKnownOrder)(actual, text, collation);
  return evaluateComparison(comparisonKey(actual, collation), is, value);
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
