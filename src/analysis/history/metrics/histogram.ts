/** How many values fell into each bucket. Plain data: it travels between threads, and two can be added. */
export type Histogram = Map<number, number>;

/** Buckets in each doubling: a value is known to one part in as many, or exactly where it is smaller. */
const BUCKETS_PER_DOUBLING = 32;
const PRECISION_BITS = 5;
const VALUE_LIMIT = 2 ** 31;

/** The bucket of a whole number from 0. */
export function bucketIndex(value: number): number {
  const clamped = Math.min(value, VALUE_LIMIT - 1);
  const shift = Math.max(0, 31 - Math.clz32(clamped) - PRECISION_BITS);
  return shift * BUCKETS_PER_DOUBLING + (clamped >>> shift);
}

/** The middle of a bucket. */
function bucketMidpoint(bucket: number): number {
  const shift = Math.max(0, Math.floor(bucket / BUCKETS_PER_DOUBLING) - 1);
  const lowerBound = (bucket - shift * BUCKETS_PER_DOUBLING) * (1 << shift);
  return lowerBound + ((1 << shift) - 1) / 2;
}

/** Counts a whole number from 0. */
export function addToHistogram(histogram: Histogram, value: number): void {
  const bucket = bucketIndex(value);
  histogram.set(bucket, (histogram.get(bucket) ?? 0) + 1);
}

/** Adds what was counted elsewhere. */
export function mergeHistogram(histogram: Histogram, source: Histogram): void {
  for (const [bucket, count] of source) histogram.set(bucket, (histogram.get(bucket) ?? 0) + count);
}

/** How many values were counted. */
export function totalCount(histogram: Histogram): number {
  let total = 0;
  for (const count of histogram.values()) total += count;
  return total;
}

/** What was counted, the least first, each value to one part in sixty. */
export const histogramEntries = (
  histogram: Histogram,
): readonly (readonly [value: number, count: number])[] =>
  [...histogram]
    .toSorted(([a], [b]) => a - b)
    .map(([bucket, count]) => [bucketMidpoint(bucket), count]);

/** The values below which these parts of all values lie, to one part in sixty; null when there are none. */
export function histogramQuantiles(
  histogram: Histogram,
  levels: readonly number[],
): readonly number[] | null {
  const total = totalCount(histogram);
  if (total === 0) return null;
  const values = histogramEntries(histogram);
  return levels.map((level) => {
    let below = 0;
    const rank = level * total;
    const found = values.find(([, count]) => {
      below += count;
      return below >= rank;
    });
    return (found ?? values.at(-1) ?? [0])[0];
  });
}
