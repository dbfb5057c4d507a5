import { groups, max, median } from 'd3-array';
import type { AckedCommit } from '../../../analysis/history/commits/answered-commits.ts';
import type { CommitAck } from '../../../analysis/history/commits/commits.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import { formatCount, formatNumber, plural, spellNumber } from '../../../text/format.ts';
import type { Micros } from '../drawing/view-types.ts';
import { axisFromZero, lengthText, msOf } from './axis-words.ts';
import type { UnansweredCommit } from './latency.ts';
import type { Mark2, Plot, PlotMark } from './plot.ts';
import { commitsIn, type TimeRange, thinned } from './range.ts';

/** An answer that came when its commit had returned. */
interface Late extends Pick<CommitAck, 'host' | 'atUs'> {
  readonly queuedUs: Micros;
}

/** A wait is long from so many times the usual one on, and never below the least. */
const LONG_TIMES = 3;
const MIN_SLOW_US = 4_000;
/** The answers of one stalled copy end within this. */
const TOGETHER_US = 2_000;
const MAX_STALLS = 12;

const tookUs = ({ atUs, queuedUs }: Late): Micros => atUs - queuedUs;

const lateOf = ({ acks, returned, queuedUs }: AckedCommit): readonly Late[] =>
  acks
    .filter(({ atUs }) => atUs > returned.timeUs)
    .map(({ host, atUs }) => ({ host, atUs, queuedUs }));

/** Commits below, and on the same scale above them the answers that they did not wait for. */
export function lateAcksPlot(
  metrics: RunMetrics,
  range: TimeRange,
  nowUs: Micros,
  waiting: readonly UnansweredCommit[],
): Plot {
  const shown = commitsIn(metrics.commits, range).filter(
    ({ queuedUs }) => queuedUs >= range.fromUs,
  );
  const upToNow = shown.filter(({ returned }) => returned.timeUs <= nowUs);
  const drawn = thinned(shown, ({ acks, queuedUs }) => (acks.at(-1)?.atUs ?? 0) - queuedUs);
  const halfUs = median(upToNow, ({ waitedUs }) => waitedUs);
  const longUs = Math.max(MIN_SLOW_US, LONG_TIMES * (halfUs ?? 0));
  const late = drawn.flatMap(lateOf);
  const stalls = stallsIn(late, longUs);
  const commits = drawn.map(({ queuedUs, waitedUs }): Mark2 => [queuedUs, msOf(waitedUs)]);
  const ackPoints = late.map(placeOf);
  const open = waiting.map(({ sinceUs }): Mark2 => [nowUs, msOf(Math.max(0, nowUs - sinceUs))]);
  const highest = max([...commits, ...ackPoints, ...open], ([, ms]) => ms) ?? 0;
  return {
    id: 'answers',
    name: 'Commits and late acks',
    finding: findingOf(upToNow, nowUs, longUs, waiting),
    figure: {
      label: 'Median latency',
      short: 'Median',
      value: halfUs === undefined ? '–' : lengthText(halfUs),
    },
    key: 'Each stem is a commit, drawn at its start time. Dots are acks that arrived after the commit. Rings are commits still waiting.',
    holds: false,
    panels: [
      {
        unit: 'ms',
        ...axisFromZero([highest * 1.08], 0.5, 5),
        guides: [],
        notes: stalls.map((first) => ({ at: placeOf(first), text: `${first.host} stalls` })),
        marks: [
          ...stalls.map(slopeOf),
          { kind: 'rings', series: 'late answer', label: null, points: ackPoints },
          { kind: 'stems', series: 'commit', label: null, points: commits },
          { kind: 'rings', series: 'waiting', label: null, points: open },
        ],
      },
    ],
    points: drawn.map((commit) => {
      const { returned, queuedUs, txn, waitedUs } = commit;
      const last = lateOf(commit).at(-1);
      const then = last
        ? `; the last ack, from ${last.host}, took ${lengthText(tookUs(last))}`
        : '';
      const description = `Transaction ${txn} committed in ${lengthText(waitedUs)}${then}`;
      return { timeUs: queuedUs, value: msOf(waitedUs), at: returned, txn, description };
    }),
  };
}

const placeOf = (ack: Late): Mark2 => [ack.queuedUs, msOf(tookUs(ack))];

/** Whoever asks a stalled copy later waits less for it: its answers lie on a slope. */
const slopeOf = (first: Late): PlotMark => ({
  kind: 'area',
  series: 'stall',
  label: null,
  stepped: false,
  points: [
    [first.queuedUs, 0, msOf(tookUs(first))],
    [first.atUs, 0, 0],
  ],
});

/** The first answer of each stall, the longest first: it took long, and others of its node came with it. */
function stallsIn(late: readonly Late[], longUs: Micros): readonly Late[] {
  const firsts = groups(late, ({ host }) => host).flatMap(([, all]) =>
    all.filter((ack, i) => {
      const isWith = (other?: Late): boolean =>
        other !== undefined && Math.abs(other.atUs - ack.atUs) <= TOGETHER_US;
      const isLong = tookUs(ack) > longUs && ack.queuedUs + longUs < (all[i + 1]?.atUs ?? 0);
      return isLong && !isWith(all[i - 1]) && isWith(all[i + 1]);
    }),
  );
  return firsts.sort((a, b) => tookUs(b) - tookUs(a)).slice(0, MAX_STALLS);
}

function findingOf(
  commits: readonly AckedCommit[],
  nowUs: Micros,
  longUs: Micros,
  waiting: readonly UnansweredCommit[],
): string {
  const oldestUs = max(waiting, ({ sinceUs }) => nowUs - sinceUs) ?? 0;
  if (oldestUs > longUs)
    return `${formatCount(waiting.length, 'commit is', 'commits are')} waiting, the oldest for ${lengthText(oldestUs)}`;
  const slowestUs = max(commits, ({ waitedUs }) => waitedUs);
  if (slowestUs === undefined) return 'No commits in this time range';
  const delayed = commits.filter(({ waitedUs }) => waitedUs > longUs).length;
  if (delayed > 0)
    return `${formatNumber(delayed)} of ${formatCount(commits.length, 'commit')} ${plural(delayed, 'was', 'were')} slow, taking up to ${lengthText(slowestUs)}`;
  const late = commits.flatMap(lateOf).filter(({ atUs }) => atUs <= nowUs);
  const latestUs = max(late, tookUs) ?? 0;
  if (latestUs <= slowestUs)
    return `Commits took ${lengthText(slowestUs)} at most, and no ack took longer`;
  const hosts = [...new Set(late.filter((ack) => tookUs(ack) > longUs).map(({ host }) => host))];
  const who =
    hosts.length > 1
      ? `Acks from ${spellNumber(hosts.length)} nodes`
      : hosts[0]
        ? `Acks from ${hosts[0]}`
        : 'Acks';
  return `${who} took up to ${lengthText(latestUs)}, but commits only ${lengthText(slowestUs)}`;
}
