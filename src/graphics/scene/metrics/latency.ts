import { quantileSorted } from 'd3-array';
import type { AckedCommit } from '../../../analysis/commits/acked-commits.ts';
import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { formatCount } from '../../../text/format.ts';
import { axisFromZero, formatLatency, formatThreeDigits, usToMs } from './axis-format.ts';
import type { PlotSeriesKind } from './mark-styles.ts';
import type { Plot, TimeValuePoint } from './plot.ts';
import { commitsInRange, downsampleByMax } from './time-range.ts';

/** The number of most recent commits over which the percentiles are computed. */
const WINDOW_COMMITS = 100;
/** The approximate maximum number of points on each percentile line. */
const MAX_LINE_POINTS = 80;

const PERCENTILE_LINES: readonly {
  readonly quantile: number;
  readonly label: string;
  readonly series: PlotSeriesKind;
}[] = [
  { quantile: 0.5, label: 'median', series: 'median' },
  { quantile: 0.95, label: 'p95', series: 'high' },
  { quantile: 0.99, label: 'p99', series: 'highest' },
];

/** A commit that has not returned to the client yet. */
export interface PendingCommit {
  readonly txn: number;
  readonly sinceUs: number;
}

/** Plots the latency of each commit, with rolling median, p95 and p99 lines. */
export function commitLatencyPlot(
  metrics: RunMetrics,
  range: TimeRange,
  nowUs: number,
  waiting: readonly PendingCommit[],
): Plot {
  const inRange = commitsInRange(metrics.commits, range);
  const sampled = downsampleByMax(inRange, ({ waitedUs }) => waitedUs);
  const upToNow = inRange.filter((commit) => returnTimeUs(commit) <= nowUs);
  const waitingPoints = waiting.map(
    ({ sinceUs }): TimeValuePoint => [nowUs, usToMs(Math.max(0, nowUs - sinceUs))],
  );
  const axis = axisFromZero(
    [...sampled.map(({ waitedUs }) => usToMs(waitedUs)), ...waitingPoints.map(([, ms]) => ms)],
    0.5,
    4,
  );
  const lines = rollingPercentiles(metrics.commits, inRange);
  return {
    id: 'latency',
    name: 'Commit latency',
    summary: summarize(upToNow.length > 0 ? upToNow : inRange, waitingPoints),
    keyMetric: {
      label: 'Max latency',
      shortLabel: 'Max',
      value: upToNow.length > 0 ? formatLatency(sortedLatencies(upToNow).at(-1) ?? 0) : '–',
    },
    legend: `Each dot is a commit; rings are commits still waiting. Lines show percentiles over the last ${WINDOW_COMMITS} commits.`,
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axis,
        guides: [],
        marks: [
          {
            kind: 'dots',
            series: 'commit',
            points: sampled.map((commit) => [returnTimeUs(commit), usToMs(commit.waitedUs)]),
          },
          { kind: 'rings', series: 'waiting', points: waitingPoints },
          ...PERCENTILE_LINES.map(({ label, series }, i) => ({
            kind: 'line' as const,
            series,
            label,
            points: lines.map(({ timeUs, ms }): TimeValuePoint => [timeUs, ms[i] ?? 0]),
          })),
        ],
      },
    ],
    points: sampled.map((commit) => {
      const { returned, txn, lsn, waitedUs } = commit;
      return {
        timeUs: returned.timeUs,
        at: returned,
        txn,
        value: usToMs(waitedUs),
        describe: () =>
          `Transaction ${txn} (commit LSN ${lsn}) committed in ${formatLatency(waitedUs)}`,
      };
    }),
  };
}

const returnTimeUs = ({ returned }: AckedCommit): number => returned.timeUs;

const sortedLatencies = (commits: readonly AckedCommit[]): number[] =>
  commits.map(({ waitedUs }) => waitedUs).toSorted((a, b) => a - b);

const quantiles = (commits: readonly AckedCommit[]): readonly number[] => {
  const latencies = sortedLatencies(commits);
  return PERCENTILE_LINES.map(({ quantile }) => usToMs(quantileSorted(latencies, quantile) ?? 0));
};

/**
 * The summary reports pending commits once the oldest has waited longer than this multiple of the
 * p99 latency.
 */
const SLOW_FACTOR = 3;

function summarize(
  commits: readonly AckedCommit[],
  waitingPoints: readonly TimeValuePoint[],
): string {
  const [medianMs = 0, , p99Ms = 0] = quantiles(commits);
  const longest = Math.max(0, ...waitingPoints.map(([, ms]) => ms));
  if (longest > Math.max(1, SLOW_FACTOR * p99Ms)) {
    const subject = formatCount(waitingPoints.length, 'commit is', 'commits are');
    return `${subject} waiting, the oldest for ${formatLatency(longest * 1_000)}`;
  }
  if (commits.length === 0) return 'No commits in this time range';
  if (commits.length === 1)
    return `The only commit took ${formatThreeDigits(medianMs)} ms at the writer`;
  return `Commit latency at the writer: median ${formatThreeDigits(medianMs)} ms, p99 ${formatThreeDigits(p99Ms)} ms`;
}

/**
 * Returns the median, p95 and p99 at regularly sampled commits in the range, each computed over the
 * last `WINDOW_COMMITS` commits.
 */
function rollingPercentiles(all: readonly AckedCommit[], inRange: readonly AckedCommit[]) {
  const first = inRange[0] ? all.indexOf(inRange[0]) : 0;
  const stride = Math.max(1, Math.ceil(inRange.length / MAX_LINE_POINTS));
  const last = inRange.length - 1;
  return inRange.flatMap((commit, i) => {
    if (i % stride !== 0 && i !== last) return [];
    const end = first + i + 1;
    return {
      timeUs: returnTimeUs(commit),
      ms: quantiles(all.slice(Math.max(0, end - WINDOW_COMMITS), end)),
    };
  });
}
