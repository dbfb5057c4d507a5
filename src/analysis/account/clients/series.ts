import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros } from '../../../sim/engine/time.ts';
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

export const takeUntil = <T extends Sample<unknown>>(series: AppendLog<T>, until: Position) =>
  series.take(countUntil(series, until));

export const sampleAt = <T extends Sample<unknown>>(series: AppendLog<T>, until: Position) =>
  series.at(countUntil(series, until) - 1);

/** A request, at the position of its answer. */
type Answered = Sample<Micros> & { readonly sentUs: Micros };

/** Returns the first success after `at` whose request was not sent before it. */
export function firstSentAfter<T extends Answered>(successes: AppendLog<T>, at: Position) {
  let index = countUntil(successes, at);
  while ((successes.at(index)?.sentUs ?? Infinity) < at.timeUs) index++;
  return successes.at(index);
}

/** The requests from index `start` up to `end`. An outage held up those that began before `heldUs`. */
export interface Requests<T extends Answered = Answered> {
  readonly waits: AppendLog<T>;
  readonly start: number;
  readonly end: number;
  readonly heldUs: Micros;
}

/** A longer run of requests takes its median from this many evenly spaced ones. */
const MAX_MEDIAN_SAMPLES = 2_000;

/** Of two middle values this takes the higher, so the result is a wait that really occurred. */
export function medianOf<T extends Answered>(
  { waits, start, end, heldUs }: Requests<T>,
  waitOf: (sample: T) => Micros,
): Micros | null {
  const values: Micros[] = [];
  const stride = Math.ceil((end - start) / MAX_MEDIAN_SAMPLES);
  for (let index = start; index < end; index += stride) {
    const sample = waits.at(index);
    if (sample && sample.sentUs >= heldUs) values.push(waitOf(sample));
  }
  return Float64Array.from(values).sort()[values.length >> 1] ?? null;
}
