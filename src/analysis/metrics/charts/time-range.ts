import { bisector } from 'd3-array';
import { RANGE_LENGTHS_US, type TimeRangeLength } from '../chart-options.ts';
import type { RunMetrics } from '../metrics-history.ts';

/** The range of simulated time that all charts show. */
export interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
  /** The end of the data within the range. Stepwise series extend their last value to this time. */
  readonly dataEndUs: number;
}

/**
 * The number of commits that an automatic range aims to show. At this count, each commit still has
 * a distinct bar.
 */
export const AUTO_RANGE_COMMITS = 32;
const MIN_RANGE_US = 5_000;
/** The fraction of the range that is left empty after the latest simulated time. */
const END_PADDING_SHARE = 0.04;

interface PlaybackTimes {
  readonly nowUs: number;
  /** The latest time that has been simulated. */
  readonly edgeUs: number;
}

/**
 * Returns the range that ends at the latest simulated time. If the current time is before that
 * range, returns a range centered on the current time instead.
 */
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

/**
 * Returns the shortest preset length that covers the last `AUTO_RANGE_COMMITS` commits, or `all` if
 * no preset is long enough.
 */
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

/** Returns the number of commits that had returned by `timeUs`. */
export const countCommitsUpTo = (commits: RunMetrics['commits'], timeUs: number): number =>
  returnTimeBisector.right(commits, timeUs);

/** Returns the commits that returned within the range. */
export const commitsInRange = (
  commits: RunMetrics['commits'],
  { fromUs, toUs }: Pick<TimeRange, 'fromUs' | 'toUs'>,
): RunMetrics['commits'] =>
  commits.slice(returnTimeBisector.left(commits, fromUs), countCommitsUpTo(commits, toUs));

interface Sample {
  readonly at: { readonly timeUs: number };
}

const sampleTimeBisector = bisector((sample: Sample) => sample.at.timeUs);

/** Returns the latest sample at or before the given time. */
export const sampleAt = <S extends Sample>(samples: readonly S[], timeUs: number): S | undefined =>
  samples[sampleTimeBisector.right(samples, timeUs) - 1];

/**
 * Returns the samples within the range, plus the preceding sample, which gives the value at the
 * start of the range.
 */
export function samplesInRange<S extends Sample>(
  samples: readonly S[],
  { fromUs, toUs }: Pick<TimeRange, 'fromUs' | 'toUs'>,
): readonly S[] {
  const first = Math.max(0, sampleTimeBisector.right(samples, fromUs) - 1);
  return samples.slice(first, sampleTimeBisector.right(samples, toUs));
}
