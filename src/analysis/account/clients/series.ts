import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import type { Success } from './experience.ts';

export interface Sample<T> extends Position {
  readonly value: T;
}

/** Values with the positions at which they became known, so that a query can ignore later ones. */
export type Series<T> = AppendLog<Sample<T>>;

export const withSample = <T>(series: Series<T>, { timeUs, n }: Position, value: T): Series<T> =>
  series.push({ timeUs, n, value });

/** Appends the value unless it repeats the last one. */
export const withChange = <T>(series: Series<T>, at: Position, value: T): Series<T> =>
  series.last?.value === value ? series : withSample(series, at, value);

export const countUntil = <T>(series: Series<T>, until: Position): number =>
  series.firstIndex((sample) => comparePositions(sample, until) > 0);

export const valueAt = <T>(series: Series<T>, until: Position): T | undefined =>
  series.at(countUntil(series, until) - 1)?.value;

/** Returns the samples that were known at `until`. */
export const takeUntil = <T extends Sample<unknown>>(series: AppendLog<T>, until: Position) =>
  series.take(countUntil(series, until));

export const sampleAt = <T extends Sample<unknown>>(series: AppendLog<T>, until: Position) =>
  series.at(countUntil(series, until) - 1);

/** Returns the first success after `at` whose request was not sent before it. */
export function firstSentAfter<T extends Success>(successes: AppendLog<T>, at: Position) {
  let index = countUntil(successes, at);
  while ((successes.at(index)?.sentUs ?? Infinity) < at.timeUs) index++;
  return successes.at(index);
}
