import { max } from 'd3-array';
import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import type { LateAck } from '../../../analysis/metrics/charts/late-acks.ts';
import type { SlowCommits } from '../../../analysis/metrics/charts/period.ts';
import type { AckedCommit } from '../../../analysis/writes/acked-commits.ts';
import { formatCount, formatNumber, plural, spellNumber } from '../../../text/format.ts';
import type { ValuePoint } from '../chart-kit/marks.ts';
import { axisFromZero } from '../chart-kit/ticks.ts';
import { waitingPoints } from './latency.ts';
import { formatLatency, formatThreeDigits, usToMs } from './number-format.ts';
import type { Plot, PlotMark } from './plot.ts';
import { commitFigure, summaryWithTrouble } from './trouble.ts';

/**
 * Plots commit latencies and, on the same scale, the latencies of the acks that the commits did not
 * wait for.
 */
export function lateAcksPlot(series: ChartSeries): Plot {
  const { commits, acks, stalls, writerFailures } = series.lateAcks;
  const { stats, slowCommits } = series.latency;
  const stems = commits.map(({ queuedUs, waitedUs }): ValuePoint => [queuedUs, usToMs(waitedUs)]);
  const ackPoints = acks.map(ackPoint);
  const waiting = waitingPoints(series);
  const highest = max([...stems, ...ackPoints, ...waiting], ([, ms]) => ms) ?? 0;
  const failures = writerFailures.map(({ instance, atUs }) => ({
    at: [atUs, highest / 2] as const,
    text: `writer ${instance} fails`,
    isFailure: true,
  }));
  return {
    id: 'late-acks',
    name: 'Commits and late acks at the writer',
    ...summaryWithTrouble(series, summarize(series), !!slowCommits?.heldCount),
    keyMetric: commitFigure(series, {
      label: 'Median latency at the writer',
      shortLabel: 'Median',
      value: stats ? formatLatency(stats.medianUs) : '–',
    }),
    legend:
      'Each stem is a commit, drawn at its start time. Dots are acks that arrived after the commit. Rings are commits still waiting.',
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axisFromZero([highest * 1.08], 0.5, 5),
        annotations: [
          ...failures,
          ...stalls.map((first) => ({ at: ackPoint(first), text: stallLabel(first) })),
        ],
        marks: [
          ...stalls.map(stallArea),
          { kind: 'rings', series: 'late answer', points: ackPoints },
          { kind: 'stems', series: 'commit', points: stems },
          { kind: 'rings', series: 'waiting', points: waiting },
        ],
      },
    ],
    points: commits.map((commit) => {
      const { returned, queuedUs, txn, waitedUs } = commit;
      const describe = () => describeCommit(commit);
      return { timeUs: queuedUs, value: usToMs(waitedUs), at: returned, txn, describe };
    }),
  };
}

function describeCommit({ txn, waitedUs, queuedUs, acks }: AckedCommit): string {
  const times = acks.map(
    ({ host, atUs, completesQuorum }) =>
      `${host}\u00a0${formatThreeDigits(usToMs(atUs - queuedUs))}${completesQuorum ? ' (write quorum)' : ''}`,
  );
  return `Transaction ${txn} committed in ${formatLatency(waitedUs)} at the writer. Acks, in ms: ${times.join(' · ')}`;
}

const stallLabel = ({ host, outage }: LateAck): string =>
  outage ? `${host} was ${outage}` : `${host} stalls`;

const ackPoint = (ack: LateAck): ValuePoint => [ack.queuedUs, usToMs(ack.latencyUs)];

/**
 * Returns the triangle that shades a stall. All acks arrive when the stall ends, so later writes
 * wait less and their latencies form a downward slope.
 */
const stallArea = (first: LateAck): PlotMark => ({
  kind: 'area',
  series: 'stall',
  points: [
    [first.queuedUs, 0, usToMs(first.latencyUs)],
    [first.atUs, 0, 0],
  ],
});

function describeSlowCommits({ count, total, maxWaitUs, heldCount }: SlowCommits): string {
  const slow = `${formatNumber(count)} of ${formatCount(total, 'commit')} ${plural(count, 'was', 'were')} slow for the client, taking up to ${formatLatency(maxWaitUs)}`;
  if (heldCount === 0) return slow;
  const held =
    heldCount < count ? `${formatNumber(heldCount)} of them` : plural(count, 'It', 'They');
  return `${slow}. ${held} waited through the outage`;
}

function summarize({ latency, lateAcks }: ChartSeries): string | null {
  const { stats, slowCommits: slow, slowUs } = latency;
  const { maxUs: latestUs, slowHosts: hosts } = lateAcks;
  if (!stats) return null;
  const slowestUs = stats.maxUs;
  if (slow) return describeSlowCommits(slow);
  if (slowestUs > slowUs) return `Commits took up to ${formatLatency(slowestUs)} at the writer`;
  if (latestUs <= slowestUs)
    return `Commits took ${formatLatency(slowestUs)} or less at the writer, and no ack took longer`;
  const subject =
    hosts.length > 1
      ? `Acks from ${spellNumber(hosts.length)} nodes`
      : hosts[0]
        ? `Acks from ${hosts[0]}`
        : 'Acks';
  return `${subject} took up to ${formatLatency(latestUs)}, but commits only ${formatLatency(slowestUs)} at the writer`;
}
