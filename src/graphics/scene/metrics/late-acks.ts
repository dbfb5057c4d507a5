import { groups, max, median } from 'd3-array';
import type { AckedCommit } from '../../../analysis/commits/acked-commits.ts';
import type { RecordAck } from '../../../analysis/log/log-history.ts';
import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { formatCount, formatNumber, plural, spellNumber } from '../../../text/format.ts';
import type { Micros } from '../drawing/view-types.ts';
import { axisFromZero, formatLatency, formatThreeDigits, usToMs } from './axis-format.ts';
import type { PendingCommit } from './latency.ts';
import type { Plot, PlotMark, TimeValuePoint } from './plot.ts';
import { commitsInRange, downsampleByMax } from './time-range.ts';

/** An ack that arrived after its commit had already returned to the client. */
interface LateAck extends Pick<RecordAck, 'host' | 'atUs' | 'outage'> {
  readonly queuedUs: Micros;
}

/** A latency counts as slow if it exceeds both this multiple of the median and `MIN_SLOW_US`. */
const SLOW_FACTOR = 3;
const MIN_SLOW_US = 4_000;
/**
 * Acks from one node that arrive within this interval of each other are treated as the burst that
 * ends a stall.
 */
const STALL_BURST_US = 2_000;
const MAX_STALLS = 12;

const ackLatencyUs = ({ atUs, queuedUs }: LateAck): Micros => atUs - queuedUs;

const lateAcksOf = ({ acks, returned, queuedUs }: AckedCommit): readonly LateAck[] =>
  acks.filter(({ atUs }) => atUs > returned.timeUs).map((ack) => ({ ...ack, queuedUs }));

/**
 * Plots commit latencies and, on the same scale, the latencies of the acks that the commits did not
 * wait for.
 */
export function lateAcksPlot(
  metrics: RunMetrics,
  range: TimeRange,
  nowUs: Micros,
  waiting: readonly PendingCommit[],
): Plot {
  const inRange = commitsInRange(metrics.commits, range).filter(
    ({ queuedUs }) => queuedUs >= range.fromUs,
  );
  const upToNow = inRange.filter(({ returned }) => returned.timeUs <= nowUs);
  const sampled = downsampleByMax(
    inRange,
    ({ acks, queuedUs }) => (acks.at(-1)?.atUs ?? 0) - queuedUs,
  );
  const medianUs = median(upToNow, ({ waitedUs }) => waitedUs);
  const slowUs = Math.max(MIN_SLOW_US, SLOW_FACTOR * (medianUs ?? 0));
  const late = sampled.flatMap(lateAcksOf);
  const stalls = findStalls(late, slowUs);
  const commits = sampled.map(
    ({ queuedUs, waitedUs }): TimeValuePoint => [queuedUs, usToMs(waitedUs)],
  );
  const ackPoints = late.map(ackPoint);
  const waitingPoints = waiting.map(
    ({ sinceUs }): TimeValuePoint => [nowUs, usToMs(Math.max(0, nowUs - sinceUs))],
  );
  const highest = max([...commits, ...ackPoints, ...waitingPoints], ([, ms]) => ms) ?? 0;
  const failures = metrics.writerFailures
    .filter(({ atUs }) => range.fromUs <= atUs && atUs <= range.toUs)
    .map(({ instance, atUs }) => ({
      at: [atUs, highest / 2] as const,
      text: `writer ${instance} fails`,
      isFailure: true,
    }));
  return {
    id: 'late-acks',
    name: 'Commits and late acks',
    summary: summarize(upToNow, nowUs, slowUs, waiting),
    keyMetric: {
      label: 'Median latency at the writer',
      shortLabel: 'Median',
      value: medianUs === undefined ? '–' : formatLatency(medianUs),
    },
    legend:
      'Each stem is a commit, drawn at its start time. Dots are acks that arrived after the commit. Rings are commits still waiting.',
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axisFromZero([highest * 1.08], 0.5, 5),
        guides: [],
        annotations: [
          ...failures,
          ...stalls.map((first) => ({ at: ackPoint(first), text: stallLabel(first) })),
        ],
        marks: [
          ...stalls.map(stallArea),
          { kind: 'rings', series: 'late answer', points: ackPoints },
          { kind: 'stems', series: 'commit', points: commits },
          { kind: 'rings', series: 'waiting', points: waitingPoints },
        ],
      },
    ],
    points: sampled.map((commit) => {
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
  return `Transaction ${txn} committed in ${formatLatency(waitedUs)}. Acks, in ms: ${times.join(' · ')}`;
}

const stallLabel = ({ host, outage }: LateAck): string =>
  outage ? `${host} was ${outage}` : `${host} stalls`;

const ackPoint = (ack: LateAck): TimeValuePoint => [ack.queuedUs, usToMs(ackLatencyUs(ack))];

/**
 * Returns the triangle that shades a stall. All acks arrive when the stall ends, so later writes
 * wait less and their latencies form a downward slope.
 */
const stallArea = (first: LateAck): PlotMark => ({
  kind: 'area',
  series: 'stall',
  points: [
    [first.queuedUs, 0, usToMs(ackLatencyUs(first))],
    [first.atUs, 0, 0],
  ],
});

/**
 * Returns the first ack of each stall, longest stall first. A stall is detected as a slow ack that
 * begins a burst of acks from the same node.
 */
function findStalls(late: readonly LateAck[], slowUs: Micros): readonly LateAck[] {
  const firsts = groups(late, ({ host }) => host).flatMap(([, hostAcks]) =>
    hostAcks.filter((ack, i) => {
      const arrivedTogether = (other?: LateAck): boolean =>
        other !== undefined && Math.abs(other.atUs - ack.atUs) <= STALL_BURST_US;
      const isSlow =
        ackLatencyUs(ack) > slowUs && ack.queuedUs + slowUs < (hostAcks[i + 1]?.atUs ?? 0);
      return isSlow && !arrivedTogether(hostAcks[i - 1]) && arrivedTogether(hostAcks[i + 1]);
    }),
  );
  return firsts.sort((a, b) => ackLatencyUs(b) - ackLatencyUs(a)).slice(0, MAX_STALLS);
}

function summarize(
  commits: readonly AckedCommit[],
  nowUs: Micros,
  slowUs: Micros,
  waiting: readonly PendingCommit[],
): string {
  const oldestUs = max(waiting, ({ sinceUs }) => nowUs - sinceUs) ?? 0;
  if (oldestUs > slowUs)
    return `${formatCount(waiting.length, 'commit is', 'commits are')} waiting, the oldest for ${formatLatency(oldestUs)}`;
  const slowestUs = max(commits, ({ waitedUs }) => waitedUs);
  if (slowestUs === undefined) return 'No commits in this time range';
  const delayed = commits.filter(({ waitedUs }) => waitedUs > slowUs).length;
  if (delayed > 0)
    return `${formatNumber(delayed)} of ${formatCount(commits.length, 'commit')} ${plural(delayed, 'was', 'were')} slow, taking up to ${formatLatency(slowestUs)} at the writer`;
  const late = commits.flatMap(lateAcksOf).filter(({ atUs }) => atUs <= nowUs);
  const latestUs = max(late, ackLatencyUs) ?? 0;
  if (latestUs <= slowestUs)
    return `Commits took ${formatLatency(slowestUs)} or less at the writer, and no ack took longer`;
  const hosts = [
    ...new Set(late.filter((ack) => ackLatencyUs(ack) > slowUs).map(({ host }) => host)),
  ];
  const subject =
    hosts.length > 1
      ? `Acks from ${spellNumber(hosts.length)} nodes`
      : hosts[0]
        ? `Acks from ${hosts[0]}`
        : 'Acks';
  return `${subject} took up to ${formatLatency(latestUs)}, but commits only ${formatLatency(slowestUs)} at the writer`;
}
