/** The series and statistics of the writer's wait for its commits. */
import { quantileSorted } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import type { AckedCommit } from '../../writes/acked-commits.ts';
import type { RunMetrics } from '../metrics-history.ts';
import { type Period, type PlotContext, type SlowCommits, splitAtGaps } from './period.ts';
import { thin } from './thinning.ts';
import { commitsInRange, type TimeRange } from './time-range.ts';

/** The number of most recent commits over which the percentiles are computed. */
const WINDOW_COMMITS = 100;
/** The approximate maximum number of points on each percentile line. */
const MAX_LINE_POINTS = 80;
/** A latency counts as slow if it exceeds both this multiple of the median and `MIN_SLOW_US`. */
const SLOW_FACTOR = 3;
const MIN_SLOW_US = 4_000;

interface LatencyStats {
  readonly count: number;
  readonly medianUs: Micros;
  readonly p95Us: Micros;
  readonly p99Us: Micros;
  readonly maxUs: Micros;
}

interface RollingLatency extends LatencyStats {
  readonly timeUs: Micros;
}

export interface CommitLatencySeries {
  readonly commits: readonly AckedCommit[];
  readonly windowCommits: number;
  /** One list for each run of commits between gaps. No window reaches across a gap. */
  readonly rolling: readonly (readonly RollingLatency[])[];
  /** Null if the period has no commits. */
  readonly stats: LatencyStats | null;
  /** A longer wait is slow for this period. */
  readonly slowUs: Micros;
  /** Unlike the other figures, these are by the clients' time. */
  readonly slowCommits: SlowCommits | null;
  /** True if a pending commit is already slow. */
  readonly isWaiting: boolean;
}

const waitOf = ({ waitedUs }: AckedCommit): Micros => waitedUs;

function statsOf(commits: readonly AckedCommit[]): LatencyStats {
  const waits = commits.map(waitOf).sort((a, b) => a - b);
  const [medianUs = 0, p95Us = 0, p99Us = 0, maxUs = 0] = [0.5, 0.95, 0.99, 1].map((rank) =>
    quantileSorted(waits, rank),
  );
  return { count: waits.length, medianUs, p95Us, p99Us, maxUs };
}

export function commitLatencySeries(
  { commits }: RunMetrics,
  range: TimeRange,
  period: Period,
  { gaps, countSlowCommits }: PlotContext,
): CommitLatencySeries {
  const inRange = commitsInRange(commits, range);
  const inPeriod = commitsInRange(commits, period);
  const stride = Math.max(1, Math.ceil(inRange.length / MAX_LINE_POINTS));
  const stats = inPeriod.length > 0 ? statsOf(inPeriod) : null;
  const slowUs = Math.max(MIN_SLOW_US, SLOW_FACTOR * (stats?.medianUs ?? 0));
  return {
    commits: thin(inRange, waitOf),
    windowCommits: WINDOW_COMMITS,
    rolling: splitAtGaps(commits, gaps).map((part) => rollingLatencies(part, range, stride)),
    stats,
    slowUs,
    slowCommits: countSlowCommits(period, slowUs),
    isWaiting: period.oldestWaitUs > slowUs,
  };
}

/** Returns the percentiles at every `stride`th commit in the range, and at the last. */
function rollingLatencies(
  commits: readonly AckedCommit[],
  range: TimeRange,
  stride: number,
): readonly RollingLatency[] {
  const inRange = commitsInRange(commits, range);
  return inRange.flatMap(({ returned: { timeUs } }, i) => {
    if (i % stride !== 0 && i !== inRange.length - 1) return [];
    // Commits from before the range would pull the lines away from the dots that are shown.
    const end = i + 1;
    return { timeUs, ...statsOf(inRange.slice(Math.max(0, end - WINDOW_COMMITS), end)) };
  });
}
