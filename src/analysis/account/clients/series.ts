import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';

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
