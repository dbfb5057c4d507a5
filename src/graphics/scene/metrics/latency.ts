import { quantileSorted } from 'd3-array';
import type { AckedCommit } from '../../../analysis/history/commits/answered-commits.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import { formatCount } from '../../../text/format.ts';
import { axisFromZero, figure, lengthText, msOf } from './axis-words.ts';
import type { Mark2, Plot, PlotSeriesKind } from './plot.ts';
import { commitsIn, type TimeRange, thinned } from './range.ts';

/** Commits that the lines look back upon. */
const WINDOW = 100;
/** The lines turn at most so often. */
const MAX_LINE_POINTS = 80;

const LINES: readonly {
  readonly part: number;
  readonly label: string;
  readonly ink: PlotSeriesKind;
}[] = [
  { part: 0.5, label: 'median', ink: 'median' },
  { part: 0.95, label: 'p95', ink: 'high' },
  { part: 0.99, label: 'p99', ink: 'highest' },
];

/** A commit that is not answered yet. */
export interface UnansweredCommit {
  readonly txn: number;
  readonly sinceUs: number;
}

/** How long each commit waited, and how long most of the last hundred did. */
export function latencyPlot(
  metrics: RunMetrics,
  range: TimeRange,
  nowUs: number,
  waiting: readonly UnansweredCommit[],
): Plot {
  const shown = commitsIn(metrics.commits, range);
  const drawn = thinned(shown, ({ waitedUs }) => waitedUs);
  const upToNow = shown.filter((commit) => whenOf(commit) <= nowUs);
  const open = waiting.map(({ sinceUs }): Mark2 => [nowUs, msOf(Math.max(0, nowUs - sinceUs))]);
  const axis = axisFromZero(
    [...drawn.map(({ waitedUs }) => msOf(waitedUs)), ...open.map(([, ms]) => ms)],
    0.5,
    4,
  );
  const lines = trailing(metrics.commits, shown);
  return {
    id: 'latency',
    name: 'Commit latency',
    finding: findingOf(upToNow.length > 0 ? upToNow : shown, open),
    figure: {
      label: 'Max latency',
      short: 'Max',
      value: upToNow.length > 0 ? lengthText(sortedWaits(upToNow).at(-1) ?? 0) : '–',
    },
    key: `Each dot is a commit; rings are commits still waiting. Lines show percentiles over the last ${WINDOW} commits.`,
    holds: false,
    panels: [
      {
        unit: 'ms',
        ...axis,
        guides: [],
        marks: [
          {
            kind: 'dots',
            series: 'commit',
            label: null,
            points: drawn.map((commit) => [whenOf(commit), msOf(commit.waitedUs)]),
          },
          { kind: 'rings', series: 'waiting', label: null, points: open },
          ...LINES.map(({ label, ink: series }, i) => ({
            kind: 'line' as const,
            series,
            label,
            stepped: false,
            points: lines.map(({ timeUs, ms }): Mark2 => [timeUs, ms[i] ?? 0]),
          })),
        ],
      },
    ],
    points: drawn.map((commit) => {
      const { returned, txn, lsn, waitedUs } = commit;
      return {
        timeUs: returned.timeUs,
        at: returned,
        txn,
        value: msOf(waitedUs),
        description: `Transaction ${txn} (commit LSN ${lsn}) committed in ${lengthText(waitedUs)}`,
      };
    }),
  };
}

const whenOf = ({ returned }: AckedCommit): number => returned.timeUs;

const sortedWaits = (commits: readonly AckedCommit[]): number[] =>
  commits.map(({ waitedUs }) => waitedUs).toSorted((a, b) => a - b);

const quantiles = (commits: readonly AckedCommit[]): readonly number[] => {
  const waits = sortedWaits(commits);
  return LINES.map(({ part }) => msOf(quantileSorted(waits, part) ?? 0));
};

/** Waiting is worth telling once it takes longer than it ever should. */
const LONG = 3;

function findingOf(commits: readonly AckedCommit[], open: readonly Mark2[]): string {
  const [half = 0, , p99Ms = 0] = quantiles(commits);
  const longest = Math.max(0, ...open.map(([, ms]) => ms));
  if (longest > Math.max(1, LONG * p99Ms)) {
    const who = formatCount(open.length, 'commit is', 'commits are');
    return `${who} waiting, the oldest for ${lengthText(longest * 1_000)}`;
  }
  if (commits.length === 0) return 'No commits in this time range';
  if (commits.length === 1) return `The only commit took ${figure(half)} ms`;
  return `Commit latency: median ${figure(half)} ms, p99 ${figure(p99Ms)} ms`;
}

/** The three figures at moments spread over what is shown, each over the commits before it. */
function trailing(all: readonly AckedCommit[], shown: readonly AckedCommit[]) {
  const first = shown[0] ? all.indexOf(shown[0]) : 0;
  const stride = Math.max(1, Math.ceil(shown.length / MAX_LINE_POINTS));
  const last = shown.length - 1;
  return shown.flatMap((commit, i) => {
    if (i % stride !== 0 && i !== last) return [];
    const end = first + i + 1;
    return { timeUs: whenOf(commit), ms: quantiles(all.slice(Math.max(0, end - WINDOW), end)) };
  });
}
