import type { Key, Value } from '../ids.ts';
import type { AggregateName } from '../statements/select.ts';
import { comparisonKey } from './collation.ts';
import { compareValues, distinctBy } from './order.ts';

/** One value for all, those that are NULL left out. */
export function computeAggregate(
  aggregate: AggregateName,
  all: readonly Value[],
  distinct: boolean,
  collated: boolean,
): Value {
  const nonNull = all.filter((value) => value !== null);
  const values = distinct
    ? distinctBy(nonNull, (value) => comparisonKey(value, collated))
    : nonNull;
  switch (aggregate) {
    case 'count':
      return values.length;
    case 'min':
      return extremeValue(values, -1, collated);
    case 'max':
      return extremeValue(values, 1, collated);
    case 'sum':
      if (!values.every(isInteger)) return floatSum(values);
      return values.length === 0 ? null : bigintToValue(bigintSum(values));
    case 'avg':
      if (!values.every(isInteger)) return floatSum(values) / values.length;
      return values.length === 0 ? null : average(bigintSum(values), BigInt(values.length));
  }
}

function extremeValue(values: readonly Key[], direction: -1 | 1, collated: boolean): Value {
  let [extreme = null]: readonly Value[] = values;
  for (const value of values)
    if (
      compareValues(comparisonKey(value, collated), comparisonKey(extreme, collated)) === direction
    )
      extreme = value;
  return extreme;
}

const isInteger = (value: Key): boolean => Number.isSafeInteger(value);

/** A sum of DOUBLEs: every addition is rounded, in the order of the rows. */
const floatSum = (values: readonly Key[]): number =>
  values.reduce<number>((sum, value) => sum + Number(value), 0);

/** Sums of numbers that are exact may not be: they are taken in whole numbers of any size. */
const bigintSum = (values: readonly Key[]): bigint =>
  values.reduce((sum, value) => sum + BigInt(value), 0n);

/** A number where that is exact, and its digits where it is too large. */
function bigintToValue(sum: bigint): Value {
  const number = Number(sum);
  return Number.isSafeInteger(number) ? number : String(sum);
}

/** With four more digits than the values have, as MySQL gives it, the last one rounded. */
function average(sum: bigint, count: bigint): Value {
  const magnitude = sum < 0n ? -sum : sum;
  const scaled = (magnitude * 20_000n + count) / (count * 2n);
  const digits = String(scaled).padStart(5, '0');
  const sign = sum < 0n && scaled > 0n ? '-' : '';
  return `${sign}${digits.slice(0, -4)}.${digits.slice(-4)}`;
}
