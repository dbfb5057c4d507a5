import { bisectRight } from 'd3-array';
import type { DownsampledTimestamps } from '../../../analysis/history/timeline/downsampled-times.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/**
 * Converts between simulated time and a position on the timeline, given as a fraction of its width
 * from 0 to 1.
 */
export interface TimeScale {
  toFraction(us: number): number;
  toUs(fraction: number): number;
}

const NICE_STEPS = [1, 2, 5] as const;
/** The shortest time span that the timeline shows. */
const MIN_SPAN_US: Micros = 20_000;
const MIN_KEY_EVENTS = 20;

/**
 * Returns the smallest number in the series 10, 20, 50, 100, ... that is at least `min` and leaves
 * 5% headroom above `value`.
 */
function niceUpperBound(value: number, min: number): number {
  for (let unit = 10; ; unit *= 10) {
    for (const step of NICE_STEPS) {
      const end = step * unit;
      if (end >= min && end >= value * 1.05) return end;
    }
  }
}

/**
 * Returns the end time of a linear timeline that contains `edgeUs`: 20 ms, 50 ms, 100 ms, and so
 * on.
 */
export const timelineEndUs = (edgeUs: Micros): Micros => niceUpperBound(edgeUs, MIN_SPAN_US);

/** Returns a scale on which position is proportional to time. */
export const linearScale = (endUs: Micros): TimeScale => ({
  toFraction: (us) => us / endUs,
  toUs: (fraction) => fraction * endUs,
});

/**
 * Returns a scale that spaces key events evenly and interpolates linearly between them. No key
 * events exist after `edgeUs` (the latest simulated time), so the remaining width shows abandoned
 * branches, up to `farthestUs`.
 */
export function keyEventScale(
  keyEvents: DownsampledTimestamps,
  edgeUs: Micros,
  farthestUs: Micros = edgeUs,
): TimeScale {
  const { times, stride } = keyEvents;
  const count = keyEvents.count + 1;
  const end = niceUpperBound(count, MIN_KEY_EVENTS);
  const beyondUs = farthestUs > edgeUs ? farthestUs - edgeUs : Number.POSITIVE_INFINITY;
  /**
   * Returns the bounds of the k-th interval between sampled key events, as event numbers and as
   * times.
   */
  const gap = (k: number) => ({
    low: k * stride,
    high: k < times.length ? (k + 1) * stride : count,
    fromUs: times[k - 1] ?? 0,
    toUs: times[k] ?? edgeUs,
  });
  const numberAt = (us: number): number => {
    if (us >= edgeUs) return count + (end - count) * Math.min(1, (us - edgeUs) / beyondUs);
    const { low, high, fromUs, toUs } = gap(bisectRight(times, us));
    return low + ((high - low) * (us - fromUs)) / Math.max(1, toUs - fromUs);
  };
  const timeOf = (number: number): number => {
    if (number >= count)
      return edgeUs + Math.max(0, farthestUs - edgeUs) * ((number - count) / (end - count));
    const { low, high, fromUs, toUs } = gap(Math.min(times.length, Math.floor(number / stride)));
    return fromUs + ((toUs - fromUs) * (number - low)) / (high - low);
  };
  return {
    toFraction: (us) => numberAt(us) / end,
    toUs: (fraction) => timeOf(Math.max(0, fraction) * end),
  };
}
