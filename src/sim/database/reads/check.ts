import { isBefore, type Key, type Value } from '../ids.ts';
import type { Comparison, Condition } from '../statements/select.ts';
import { ranked } from './collation.ts';
import { isLike } from './like.ts';

/** A condition with its column found: what a scan checks row by row. */
export type Check =
  | {
      readonly column: number;
      readonly is: Exclude<Condition['is'], 'any'>;
      readonly value: Value;
      /** Text is compared by its rank; the value is one, but for a pattern. */
      readonly collated: boolean;
    }
  | { readonly is: 'any'; readonly of: readonly (readonly Check[])[] };

/** Whether a row's values satisfy every check; a comparison with NULL is never true. */
export const satisfies = (values: readonly Value[], checks: readonly Check[]): boolean =>
  checks.every((check) =>
    check.is === 'any'
      ? check.of.some((alternative) => satisfies(values, alternative))
      : isTrue(values[check.column] ?? null, check),
  );

function isTrue(actual: Value, { is, value, collated }: Exclude<Check, { is: 'any' }>): boolean {
  if (is === 'null') return actual === null;
  if (is === 'not-null') return actual !== null;
  if (actual === null || value === null) return false;
  if (is === 'like' || is === 'not-like') {
    return isLike(String(actual), String(value), collated) === (is === 'like');
  }
  return compares(ranked(actual, collated), is, value);
}

function compares(a: Key, is: Comparison, b: Key): boolean {
  switch (is) {
    case '=':
      return a === b;
    case '!=':
      return a !== b;
    case '<':
      return isBefore(a, b);
    case '<=':
      return !isBefore(b, a);
    case '>':
      return isBefore(b, a);
    case '>=':
      return !isBefore(a, b);
  }
}
