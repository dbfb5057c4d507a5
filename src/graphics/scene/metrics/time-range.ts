import { bisector } from 'd3-array';
import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';

const returnTimeBisector = bisector(
  (commit: RunMetrics['commits'][number]) => commit.returned.timeUs,
);
const sampleTimeBisector = bisector(
  (sample: { readonly at: { readonly timeUs: number } }) => sample.at.timeUs,
);

/** Returns the commits that returned within the range. */
export const commitsInRange = (
  commits: RunMetrics['commits'],
  range: TimeRange,
): RunMetrics['commits'] =>
  commits.slice(
    returnTimeBisector.left(commits, range.fromUs),
    returnTimeBisector.right(commits, range.toUs),
  );

/**
 * Returns the samples within the range, plus the preceding sample, which gives the value at the
 * start of the range.
 */
export function samplesInRange<S extends { readonly at: { readonly timeUs: number } }>(
  samples: readonly S[],
  { fromUs, toUs }: TimeRange,
): readonly S[] {
  const first = Math.max(0, sampleTimeBisector.right(samples, fromUs) - 1);
  return samples.slice(first, sampleTimeBisector.right(samples, toUs));
}

/** The maximum number of samples per series after downsampling. */
const MAX_POINTS = 300;

/**
 * Reduces the samples to at most `MAX_POINTS` by splitting them into equal buckets and keeping the
 * highest of each.
 */
export function downsampleByMax<S>(
  samples: readonly S[],
  heightOf: (each: S) => number,
): readonly S[] {
  const bucketSize = Math.ceil(samples.length / MAX_POINTS);
  if (bucketSize <= 1) return samples;
  const result: S[] = [];
  for (let i = 0; i < samples.length; i += bucketSize) {
    const [first, ...others] = samples.slice(i, i + bucketSize);
    if (first === undefined) break;
    result.push(others.reduce((a, b) => (heightOf(b) > heightOf(a) ? b : a), first));
  }
  return result;
}
