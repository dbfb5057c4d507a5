import type { Micros } from '../../../sim/engine/time.ts';
import type { Sample } from './series.ts';

/** A duration, at the position where it ended. */
export type Duration = Sample<Micros>;

/** Consecutive durations of a thinned series. */
export interface Bucket {
  readonly count: number;
  /** When its first duration ended. */
  readonly fromUs: Micros;
  readonly min: Duration;
  readonly max: Duration;
  readonly last: Duration;
  /** A few of its values, evenly spread, from which a median can be estimated. */
  readonly values: readonly Micros[];
}

/** Returns the start of the oldest duration that had begun, and not ended, at a time. */
export function oldestStartAt(buckets: readonly Bucket[], us: Micros): Micros {
  let oldestUs = Infinity;
  for (const { max } of buckets)
    if (max.timeUs > us) oldestUs = Math.min(oldestUs, max.timeUs - max.value);
  return oldestUs <= us ? oldestUs : Infinity;
}
