import type {
  AckedCommit,
  MessageTraffic,
} from '../../../analysis/history/commits/answered-commits.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import { axisFromZero, bytesText, figure } from './axis-words.ts';
import type { Mark3, Plot } from './plot.ts';
import { commitsIn, type TimeRange, thinned } from './range.ts';

/** Commits that a figure is the average of. */
const WINDOW = 20;

/** What one commit cost, on the average of the last few. */
export interface CommitCost extends MessageTraffic {
  readonly commit: AckedCommit;
}

/** What was sent for each of some commits: writes, answers and the stream, and the redo in them. */
export function trafficPlot(metrics: RunMetrics, range: TimeRange, nowUs: number): Plot {
  const { commits } = metrics;
  const costs = thinned(costsOf(commits, commitsIn(commits, range)), messageCount);
  const upToNow = costs.filter(({ commit }) => whenOf(commit) <= nowUs);
  const stacked = (
    from: (cost: CommitCost) => number,
    to: (cost: CommitCost) => number,
  ): readonly Mark3[] => costs.map((cost) => [whenOf(cost.commit), from(cost), to(cost)]);
  const newest = upToNow.at(-1);
  const none = () => 0;
  const writes = ({ writes }: CommitCost) => writes;
  const writesAndAcks = (cost: CommitCost) => cost.writes + cost.acks;
  const kilobytes = ({ bytes }: CommitCost) => bytes / 1_000;
  return {
    id: 'traffic',
    name: 'Traffic per commit',
    finding: findingOf(newest ?? costs.at(0)),
    figure: {
      label: 'Messages per commit',
      short: 'Messages',
      value: newest ? figure(messageCount(newest)) : '–',
    },
    key: `Averaged over ${WINDOW} commits. A redo record counts once for each segment that it is sent to.`,
    holds: false,
    panels: [
      {
        unit: 'messages',
        ...axisFromZero(costs.map(messageCount), 4, 3),
        guides: [],
        marks: [
          area('redo', 'writes', stacked(none, writes)),
          area('ack', 'acks', stacked(writes, writesAndAcks)),
          area('stream', 'replicas', stacked(writesAndAcks, messageCount)),
        ],
      },
      {
        unit: 'kB',
        ...axisFromZero(costs.map(kilobytes), 0.2, 2),
        guides: [],
        marks: [area('redo', 'redo', stacked(none, kilobytes))],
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
        description: describeTraffic(cost),
      };
    }),
  };
}

const area = (series: 'redo' | 'ack' | 'stream', label: string, points: readonly Mark3[]) => ({
  kind: 'area' as const,
  series,
  label,
  points,
  stepped: false,
});

const whenOf = ({ returned }: AckedCommit): number => returned.timeUs;

export const messageCount = ({ writes, acks, streams }: MessageTraffic): number =>
  writes + acks + streams;

/** What each commit cost, averaged over it and those before it. */
export function costsOf(
  all: readonly AckedCommit[],
  shown: readonly AckedCommit[],
): readonly CommitCost[] {
  const first = shown[0] ? all.indexOf(shown[0]) : 0;
  return shown.map((commit, i) => {
    const since = Math.max(0, first + i - WINDOW);
    const before = first + i === 0 ? NOTHING : (all[since]?.sent ?? NOTHING);
    const count = Math.max(1, first + i - since);
    const share = (part: keyof MessageTraffic): number =>
      (commit.sent[part] - before[part]) / count;
    return {
      commit,
      writes: share('writes'),
      acks: share('acks'),
      streams: share('streams'),
      other: share('other'),
      bytes: share('bytes'),
    };
  });
}

const NOTHING: MessageTraffic = { writes: 0, acks: 0, streams: 0, other: 0, bytes: 0 };

function findingOf(cost: CommitCost | undefined): string {
  if (!cost) return 'No commits in this time range';
  return `Each commit takes ${figure(messageCount(cost))} messages and ${bytesText(cost.bytes)} of redo records`;
}

function describeTraffic(cost: CommitCost): string {
  const { writes, acks, streams, bytes, other } = cost;
  return [
    `Per commit: ${figure(writes)} writes, ${figure(acks)} acks`,
    `${figure(streams)} messages to replicas, ${bytesText(bytes)} of redo`,
    `${figure(other)} other messages`,
  ].join(', ');
}
