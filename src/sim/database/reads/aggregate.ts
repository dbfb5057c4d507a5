import type { Key, Value } from '../ids.ts';
import type { AggregateName } from '../statements/select.ts';
import { ranked } from './collation.ts';
import { compared, distinctBy } from './order.ts';

/** One value for all, those that are NULL left out. */
export function aggregated(
  of: AggregateName,
  all: readonly Value[],
  distinct: boolean,
  collated: boolean,
): Value {
  const nonNull = all.filter((value) => value !== null);
  const values = distinct ? distinctBy(nonNull, (value) => ranked(value, collated)) : nonNull;
  switch (of) {
    case 'count':
      return values.length;
    case 'min':
      return outermost(values, -1, collated);
    case 'max':
      return outermost(values, 1, collated);
    case 'sum':
      if (!values.every(isInteger)) return inexact(values);
      return values.length === 0 ? null : exact(sumOf(values));
    case 'avg':
      if (!values.every(isInteger)) return inexact(values) / values.length;
      return values.length === 0 ? null : average(sumOf(values), BigInt(values.length));
  }
}

function outermost(values: readonly Key[], direction: -1 | 1, collated: boolean): Value {
  let [extreme = null]: readonly Value[] = values;
  for (const value of values)
    if (compared(ranked(value, collated), ranked(extreme, collated)) === direction) extreme = value;
  return extreme;
}

const isInteger = (value: Key): boolean => Number.isSafeInteger(value);

/** A sum of DOUBLEs: every addition is rounded, in the order of the rows. */
const inexact = (values: readonly Key[]): number =>
  values.reduce<number>((sum, value) => sum + Number(value), 0);

/** Sums of numbers that are exact may not be: they are taken in whole numbers of any size. */
const sumOf = (values: readonly Key[]): bigint =>
  values.reduce((sum, value) => sum + BigInt(value), 0n);

/** A number where that is exact, and its digits where it is too large. */
function exact(sum: bigint): Value {
  const number = Number(sum);
  return Number.isSafeInteger(number) ? number : String(sum);
}

/** With four more digits than the values have, as MySQL gives it, the last one rounded. */
function average(sum: bigint, count: bigint): Value {
  const size = sum < 0n ? -sum : sum;
  const scaled = (size * 20_000n + count) / (count * 2n);
  const digits = String(scaled).padStart(5, '0');
  const sign = sum < 0n && scaled > 0n ? '-' : '';
  return `${sign}${digits.slice(0, -4)}.${digits.slice(-4)}`;
}
