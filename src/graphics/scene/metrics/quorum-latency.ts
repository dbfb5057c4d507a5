import { median, pairs, quantile } from 'd3-array';
import type { AckedCommit } from '../../../analysis/history/commits/acked-commits.ts';
import type { CommitAck } from '../../../analysis/history/commits/commit-tracker.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import type { Micros } from '../drawing/view-types.ts';
import { axisFromZero, formatLatency, formatThreeDigits, usToMs } from './axis-format.ts';
import type { Plot, TimeIntervalPoint } from './plot.ts';
import { commitsInRange, downsampleByMax, type TimeRange } from './time-range.ts';

/** A commit whose commit record has reached a write quorum. */
type QuorumCommit = AckedCommit & { readonly quorumUs: number };

const hasQuorum = (commit: AckedCommit): commit is QuorumCommit => commit.quorumUs !== null;

/**
 * Plots the arrival time of every ack of each commit, distinguishing the acks that formed the write
 * quorum from later ones.
 */
export function quorumLatencyPlot(metrics: RunMetrics, range: TimeRange, nowUs: number): Plot {
  const inRange = commitsInRange(metrics.commits, range)
    .filter(hasQuorum)
    .filter(({ queuedUs }) => queuedUs >= range.fromUs);
  const sampled = downsampleByMax(inRange, ({ waitedUs }) => waitedUs);
  const upToNow = inRange.filter(({ queuedUs }) => queuedUs <= nowUs);
  const axis = axisFromZero([axisMaxMs(sampled)], 0.5, 4);
  const [, top] = axis.domain;
  const clipped = sampled.filter((commit) => lastAckMs(commit) > top);
  return {
    id: 'fan',
    name: 'Time to write quorum',
    summary: summarize(upToNow.length > 0 ? upToNow : inRange),
    keyMetric: {
      label: 'Quorum latency',
      shortLabel: 'Quorum',
      value: upToNow.length > 0 ? `${formatThreeDigits(median(upToNow, quorumMs) ?? 0)} ms` : '–',
    },
    legend:
      'Each bar is a commit, split where acks arrived. The thick line marks the write quorum. Pale parts are acks that came later.',
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axis,
        guides: [],
        marks: [
          {
            kind: 'bars',
            series: 'late',
            label: 'last ack',
            points: sampled.flatMap((commit) => barSections(commit, false)),
          },
          {
            kind: 'bars',
            series: 'counted',
            label: null,
            points: sampled.flatMap((commit) => barSections(commit, true)),
          },
          {
            kind: 'caps',
            series: 'seal',
            label: 'quorum',
            points: sampled.map((commit) => [commit.queuedUs, quorumMs(commit)]),
          },
          {
            kind: 'cuts',
            series: 'late',
            label: null,
            points: clipped.map(({ queuedUs }) => [queuedUs, top]),
          },
        ],
      },
    ],
    points: sampled.map((commit) => {
      const { returned, queuedUs, txn } = commit;
      return {
        timeUs: queuedUs,
        value: quorumMs(commit),
        at: returned,
        txn,
        describe: () => describeCommit(commit),
      };
    }),
  };
}

const countsTowardQuorum =
  ({ quorumUs }: QuorumCommit) =>
  ({ atUs }: CommitAck): boolean =>
    atUs <= quorumUs;

const msSinceQueued = ({ queuedUs }: AckedCommit, atUs: Micros): number => usToMs(atUs - queuedUs);

const quorumMs = (commit: QuorumCommit): number => msSinceQueued(commit, commit.quorumUs);

const lastAckMs = (commit: QuorumCommit): number => {
  const last = commit.acks.at(-1);
  return last ? msSinceQueued(commit, last.atUs) : 0;
};

/**
 * Returns the sections of a commit's bar, one per ack: either those up to the write quorum or those
 * after it.
 */
function barSections(commit: QuorumCommit, beforeQuorum: boolean): readonly TimeIntervalPoint[] {
  const ends = [0, ...commit.acks.map(({ atUs }) => msSinceQueued(commit, atUs))];
  const toQuorumMs = quorumMs(commit);
  return pairs(ends)
    .filter(([, to]) => to <= toQuorumMs === beforeQuorum)
    .map(([from, to]) => [commit.queuedUs, from, to]);
}

/**
 * Returns the top of the axis. It is capped relative to the quorum latencies, so that one very late
 * ack does not flatten all other bars.
 */
function axisMaxMs(commits: readonly QuorumCommit[]): number {
  const quorumTimes = commits.map(quorumMs);
  const capMs = Math.max(3 * (quantile(quorumTimes, 0.9) ?? 0), 1.3 * Math.max(0, ...quorumTimes));
  return Math.min(capMs, Math.max(0, ...commits.map(lastAckMs)));
}

function summarize(commits: readonly QuorumCommit[]): string {
  const last = commits.at(-1);
  if (!last) return 'No commits in this time range';
  const maxAcks = Math.max(...commits.map(({ acks }) => acks.length));
  const fullyAcked = commits.filter(({ acks }) => acks.length === maxAcks);
  const needed = last.acks.filter(countsTowardQuorum(last)).length;
  const toQuorumMs = formatThreeDigits(median(commits, quorumMs) ?? 0);
  const toLastAckMs = formatThreeDigits(median(fullyAcked, lastAckMs) ?? 0);
  return needed < maxAcks
    ? `A write quorum (${needed} acks) takes a median of ${toQuorumMs} ms; all ${maxAcks} take ${toLastAckMs} ms`
    : `A write quorum needs all ${maxAcks} acks and takes a median of ${toQuorumMs} ms`;
}

function describeCommit(commit: QuorumCommit): string {
  const { txn, group, acks, queuedUs, quorumUs } = commit;
  const ackLabels = acks.map(
    (ack) => `${ack.member}\u00a0${formatThreeDigits(msSinceQueued(commit, ack.atUs))}`,
  );
  const counted = acks.filter(countsTowardQuorum(commit)).length;
  const late = ackLabels.slice(counted);
  const last = acks.at(-1);
  return [
    `Transaction ${txn}, PG ${group}: write quorum after ${formatLatency(quorumUs - queuedUs)}.`,
    `Acks by segment, in ms: ${ackLabels.slice(0, counted).join(' · ')}${late.length > 0 ? `, then ${late.join(' · ')}` : ''}.`,
    last ? `The last came from ${last.host}.` : '',
  ].join(' ');
}
