import { sort, sum } from 'd3-array';

/**
 * Maps each bucket index to the number of values in it. A histogram is plain data, so it can be
 * passed between threads and merged.
 */
export type Histogram = Map<number, number>;

/**
 * The number of buckets per power of two. A bucket is at most 1/32 as wide as its values, and
 * values below 64 are stored exactly.
 */
const BUCKETS_PER_DOUBLING = 32;
const PRECISION_BITS = 5;
const VALUE_LIMIT = 2 ** 31;

/** Returns the bucket for a non-negative integer. */
export function bucketIndex(value: number): number {
  const clamped = Math.min(value, VALUE_LIMIT - 1);
  const shift = Math.max(0, 31 - Math.clz32(clamped) - PRECISION_BITS);
  return shift * BUCKETS_PER_DOUBLING + (clamped >>> shift);
}

function bucketMidpoint(bucket: number): number {
  const shift = Math.max(0, Math.floor(bucket / BUCKETS_PER_DOUBLING) - 1);
  const lowerBound = (bucket - shift * BUCKETS_PER_DOUBLING) * (1 << shift);
  return lowerBound + ((1 << shift) - 1) / 2;
}

/** Adds one value, which must be a non-negative integer. */
export function addToHistogram(histogram: Histogram, value: number): void {
  const bucket = bucketIndex(value);
  histogram.set(bucket, (histogram.get(bucket) ?? 0) + 1);
}

/** Adds the counts of `source` to `histogram` in place. */
export function mergeHistogram(histogram: Histogram, source: Histogram): void {
  for (const [bucket, count] of source) histogram.set(bucket, (histogram.get(bucket) ?? 0) + count);
}

export const histogramValueCount = (histogram: Histogram): number => sum(histogram.values());

/**
 * Returns the midpoint and count of each bucket in ascending order. A midpoint is within 1/60 of
 * the values that it represents.
 */
export const histogramEntries = (
  histogram: Histogram,
): readonly (readonly [value: number, count: number])[] =>
  sort(histogram, ([bucket]) => bucket).map(([bucket, count]) => [bucketMidpoint(bucket), count]);
