import { maxIndex, minIndex, sum } from 'd3-array';

/** A thinned series has about this many samples. */
const MAX_SAMPLES = 300;

/**
 * Splits a series into equal buckets, and keeps the lowest and the highest sample of each, in their
 * order. For one part of a series with gaps, `totalCount` is the length of the whole series.
 */
export function thin<S>(
  samples: readonly S[],
  heightOf: (sample: S) => number,
  totalCount = samples.length,
): readonly S[] {
  if (totalCount <= MAX_SAMPLES) return samples;
  const bucketSize = Math.ceil((2 * totalCount) / MAX_SAMPLES);
  const heights = samples.map(heightOf);
  // The ends stay, so that a line reaches its gaps.
  const kept = new Set([0, samples.length - 1]);
  for (let start = 0; start < samples.length; start += bucketSize) {
    const bucket = heights.slice(start, start + bucketSize);
    kept.add(start + minIndex(bucket)).add(start + maxIndex(bucket));
  }
  return samples.filter((_, index) => kept.has(index));
}

/** Thins the parts of one series, which gaps separate. */
export function thinParts<S>(
  parts: readonly (readonly S[])[],
  heightOf: (sample: S) => number,
): readonly (readonly S[])[] {
  const totalCount = sum(parts, ({ length }) => length);
  return parts.map((part) => thin(part, heightOf, totalCount));
}
