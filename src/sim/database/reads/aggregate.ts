import { requireKnownDistinct, requireKnownOrder } from '../collation/doubts.ts';
import { type Collation, comparisonKey } from '../collation/sort-keys.ts';
import type { Key, Value } from '../ids.ts';
import type { AggregateName } from '../statements/select.ts';
import { formatDecimal } from '../statements/typed-value.ts';
import { compareValues, distinctBy } from './order.ts';

/** Computes an SQL aggregate over `all`, ignoring NULL values. */
export function computeAggregate(
  aggregate: AggregateName,
  all: readonly Value[],
  distinct: boolean,
  collation: Collation,
  isDouble = false,
): Value {
  const nonNull = all.filter((value) => value !== null);
  if (distinct) requireKnownDistinct(nonNull, collation);
  const values = distinct
    ? distinctBy(nonNull, (value) => comparisonKey(value, collation))
    : nonNull;
  switch (aggregate) {
    case 'count':
      return values.length;
    case 'min':
      return extremeValue(values, -1, collation);
    case 'max':
      return extremeValue(values, 1, collation);
    default:
      return values.length === 0 ? null : total(aggregate, values, isDouble);
  }
}

function total(aggregate: 'sum' | 'avg', values: readonly Key[], isDouble: boolean): Value {
  if (isDouble || !values.every(isInteger))
    return aggregate === 'sum' ? floatSum(values) : floatSum(values) / values.length;
  const sum = bigintSum(values);
  return aggregate === 'sum' ? bigintToValue(sum) : average(sum, BigInt(values.length));
}

function extremeValue(values: readonly Key[], direction: -1 | 1, collation: Collation): Value {
  let [extreme = null]: readonly Value[] = values;
  for (const value of values)
    if (
      compareValues(comparisonKey(value, collation), comparisonKey(extreme, collation)) ===
      direction
    )
      extreme = value;
  for (const value of values) requireKnownOrder(value, extreme, collation);
  return extreme;
}

const isInteger = (value: Key): boolean => Number.isSafeInteger(value);

/** Sums DOUBLE values in row order. Each addition is rounded, so the order affects the result. */
const floatSum = (values: readonly Key[]): number =>
  values.reduce<number>((sum, value) => sum + Number(value), 0);

/** Sums with `bigint`, because a sum of safe integers can exceed the safe integer range. */
const bigintSum = (values: readonly Key[]): bigint =>
  values.reduce((sum, value) => sum + BigInt(value), 0n);

/** Returns the sum as a number if it is a safe integer, and otherwise as a string of digits. */
function bigintToValue(sum: bigint): Value {
  const number = Number(sum);
  return Number.isSafeInteger(number) ? number : String(sum);
}

/** Returns the average as a string rounded to four extra decimal places, as in MySQL. */
function average(sum: bigint, count: bigint): Value {
  const magnitude = sum < 0n ? -sum : sum;
  const scaled = (magnitude * 20_000n + count) / (count * 2n);
  return formatDecimal(sum < 0n ? -scaled : scaled, 4);
}
