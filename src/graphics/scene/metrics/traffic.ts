import type { AckedCommit, MessageTraffic } from '../../../analysis/commits/acked-commits.ts';
import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { axisFromZero, formatByteSize, formatThreeDigits } from './axis-format.ts';
import type { Plot, TimeIntervalPoint } from './plot.ts';
import { commitsInRange, downsampleByMax } from './time-range.ts';

/** The number of commits over which traffic is averaged. */
const WINDOW_COMMITS = 20;

/** The traffic per commit, averaged over the window that ends at `commit`. */
export interface TrafficPerCommit extends MessageTraffic {
  readonly commit: AckedCommit;
}

/**
 * Plots the messages sent per commit (writes, acks and the replicas' redo stream) and the bytes of
 * redo per commit.
 */
export function trafficPlot(metrics: RunMetrics, range: TimeRange, nowUs: number): Plot {
  const { commits } = metrics;
  const costs = downsampleByMax(
    averageTrafficPerCommit(commits, commitsInRange(commits, range)),
    messageCount,
  );
  const upToNow = costs.filter(({ commit }) => returnTimeUs(commit) <= nowUs);
  const stacked = (
    from: (cost: TrafficPerCommit) => number,
    to: (cost: TrafficPerCommit) => number,
  ): readonly TimeIntervalPoint[] =>
    costs.map((cost) => [returnTimeUs(cost.commit), from(cost), to(cost)]);
  const newest = upToNow.at(-1);
  const zero = () => 0;
  const writes = ({ writes }: TrafficPerCommit) => writes;
  const writesAndAcks = (cost: TrafficPerCommit) => cost.writes + cost.acks;
  const kilobytes = ({ bytes }: TrafficPerCommit) => bytes / 1_024;
  return {
    id: 'traffic',
    name: 'Traffic per commit',
    summary: summarize(newest ?? costs.at(0)),
    keyMetric: {
      label: 'Messages per commit',
      shortLabel: 'Messages',
      value: newest ? formatThreeDigits(messageCount(newest)) : '–',
    },
    legend: `Averaged over ${WINDOW_COMMITS} commits. A redo record counts once for each node that it is sent to.`,
    isStepwise: false,
    panels: [
      {
        unit: 'messages',
        ...axisFromZero(costs.map(messageCount), 4, 3),
        guides: [],
        marks: [
          areaMark('redo', 'writes', stacked(zero, writes)),
          areaMark('ack', 'acks', stacked(writes, writesAndAcks)),
          areaMark('stream', 'replicas', stacked(writesAndAcks, messageCount)),
        ],
      },
      {
        unit: 'KB',
        ...axisFromZero(costs.map(kilobytes), 0.2, 2),
        guides: [],
        marks: [areaMark('redo', 'redo', stacked(zero, kilobytes))],
      },
    ],
    points: costs.map((cost) => {
      const { returned, txn } = cost.commit;
      const value = messageCount(cost);
      return {
        timeUs: returned.timeUs,
        value,
        at: returned,
        txn,
        describe: () => describeTraffic(cost),
      };
    }),
  };
}

const areaMark = (
  series: 'redo' | 'ack' | 'stream',
  label: string,
  points: readonly TimeIntervalPoint[],
) => ({
  kind: 'area' as const,
  series,
  label,
  points,
});

const returnTimeUs = ({ returned }: AckedCommit): number => returned.timeUs;

export const messageCount = ({ writes, acks, streams }: MessageTraffic): number =>
  writes + acks + streams;

/**
 * Returns, for each commit in `inRange`, the average traffic of the last `WINDOW_COMMITS` commits
 * up to and including it.
 */
export function averageTrafficPerCommit(
  all: readonly AckedCommit[],
  inRange: readonly AckedCommit[],
): readonly TrafficPerCommit[] {
  const first = inRange[0] ? all.indexOf(inRange[0]) : 0;
  return inRange.map((commit, i) => {
    const since = Math.max(0, first + i - WINDOW_COMMITS);
    const before = first + i === 0 ? NO_TRAFFIC : (all[since]?.sent ?? NO_TRAFFIC);
    const count = Math.max(1, first + i - since);
    const average = (part: keyof MessageTraffic): number =>
      (commit.sent[part] - before[part]) / count;
    return {
      commit,
      writes: average('writes'),
      acks: average('acks'),
      streams: average('streams'),
      other: average('other'),
      bytes: average('bytes'),
    };
  });
}

const NO_TRAFFIC: MessageTraffic = { writes: 0, acks: 0, streams: 0, other: 0, bytes: 0 };

function summarize(cost: TrafficPerCommit | undefined): string {
  if (!cost) return 'No commits in this time range';
  return `Each commit takes ${formatThreeDigits(messageCount(cost))} messages and ${formatByteSize(cost.bytes)} of redo records`;
}

function describeTraffic(cost: TrafficPerCommit): string {
  const { writes, acks, streams, bytes, other } = cost;
  return [
    `Per commit: ${formatThreeDigits(writes)} writes, ${formatThreeDigits(acks)} acks`,
    `${formatThreeDigits(streams)} messages to replicas, ${formatByteSize(bytes)} of redo`,
    `${formatThreeDigits(other)} other messages`,
  ].join(', ');
}
