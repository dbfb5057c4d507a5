import { bisector } from 'd3-array';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';

/** The stretch of time that all charts show. */
export interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
  /** What holds at the end is known to hold until then. */
  readonly dataEndUs: number;
}

/** How long a stretch is to be; `auto` takes one in which single commits can be told apart. */
export type TimeRangeLength = number | 'auto' | 'all';

/** Lengths on offer, in microseconds. */
export const RANGE_LENGTHS_US = [
  20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000,
] as const;

/** So many commits fill a chart in which each still has a bar of its own. */
const AUTO_RANGE_COMMITS = 32;
const MIN_RANGE_US = 5_000;
/** What stays free after the newest moment. */
const END_PADDING_SHARE = 0.04;

interface PlaybackTimes {
  readonly nowUs: number;
  /** The furthest moment computed. */
  readonly edgeUs: number;
}

/** The range that ends at the edge, or that has the present moment in its middle when that lies further back. */
export function computeTimeRange(
  metrics: RunMetrics,
  times: PlaybackTimes,
  span: TimeRangeLength,
): TimeRange {
  const lengthUs = span === 'auto' ? autoLengthUs(metrics, times) : span;
  const { nowUs, edgeUs } = times;
  const { fromUs } = metrics;
  if (lengthUs === 'all') {
    const totalUs = Math.max(MIN_RANGE_US, edgeUs - fromUs);
    return { fromUs, toUs: fromUs + totalUs * (1 + END_PADDING_SHARE), dataEndUs: edgeUs };
  }
  const newest = edgeUs + lengthUs * END_PADDING_SHARE;
  const isNearEnd = nowUs >= newest - lengthUs;
  const toUs = Math.max(isNearEnd ? newest : nowUs + lengthUs / 2, fromUs + lengthUs);
  return { fromUs: toUs - lengthUs, toUs, dataEndUs: Math.min(edgeUs, toUs) };
}

/** The shortest span with enough commits before the present moment; all there is when none has. */
function autoLengthUs(
  { commits, fromUs }: RunMetrics,
  { nowUs, edgeUs }: PlaybackTimes,
): number | 'all' {
  const upTo = countCommitsUpTo(commits, nowUs);
  const first = commits[upTo - AUTO_RANGE_COMMITS];
  const sinceUs = first ? nowUs - first.queuedUs : nowUs - fromUs;
  const found = RANGE_LENGTHS_US.find((span) => span >= sinceUs);
  return found ?? (edgeUs - fromUs > 0 ? 'all' : MIN_RANGE_US);
}

const returnTimeBisector = bisector(
  (commit: RunMetrics['commits'][number]) => commit.returned.timeUs,
);
const sampleTimeBisector = bisector(
  (sample: { readonly at: { readonly timeUs: number } }) => sample.at.timeUs,
);

/** How many commits had been answered at a moment. */
const countCommitsUpTo = (commits: RunMetrics['commits'], timeUs: number): number =>
  returnTimeBisector.right(commits, timeUs);

/** Commits answered within a range. */
export const commitsInRange = (
  commits: RunMetrics['commits'],
  range: TimeRange,
): RunMetrics['commits'] =>
  commits.slice(
    returnTimeBisector.left(commits, range.fromUs),
    returnTimeBisector.right(commits, range.toUs),
  );

/** Samples within a range, and the one before: what held when the range began. */
export function samplesInRange<S extends { readonly at: { readonly timeUs: number } }>(
  samples: readonly S[],
  { fromUs, toUs }: TimeRange,
): readonly S[] {
  const first = Math.max(0, sampleTimeBisector.right(samples, fromUs) - 1);
  return samples.slice(first, sampleTimeBisector.right(samples, toUs));
}

/** More than this no chart draws of anything. */
const MAX_POINTS = 300;

/** At most so many, spread evenly: of each run of neighbours the one with the highest value. */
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
