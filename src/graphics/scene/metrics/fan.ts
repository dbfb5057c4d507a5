import { median, pairs, quantile } from 'd3-array';
import type { AckedCommit } from '../../../analysis/history/commits/answered-commits.ts';
import type { CommitAck } from '../../../analysis/history/commits/commits.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import type { Micros } from '../drawing/view-types.ts';
import { axisFromZero, figure, lengthText, msOf } from './axis-words.ts';
import type { Mark3, Plot } from './plot.ts';
import { commitsIn, type TimeRange, thinned } from './range.ts';

/** A commit whose record has its write quorum. */
type Sealed = AckedCommit & { readonly quorumUs: number };

const isSealed = (commit: AckedCommit): commit is Sealed => commit.quorumUs !== null;

/** How long every copy took for each commit: those up to the write quorum decide, the rest only follow. */
export function fanPlot(metrics: RunMetrics, range: TimeRange, nowUs: number): Plot {
  const shown = commitsIn(metrics.commits, range)
    .filter(isSealed)
    .filter(({ queuedUs }) => queuedUs >= range.fromUs);
  const drawn = thinned(shown, ({ waitedUs }) => waitedUs);
  const upToNow = shown.filter(({ queuedUs }) => queuedUs <= nowUs);
  const axis = axisFromZero([reach(drawn)], 0.5, 4);
  const [, top] = axis.domain;
  const cut = drawn.filter((commit) => lastMs(commit) > top);
  return {
    id: 'fan',
    name: 'Time to write quorum',
    finding: findingOf(upToNow.length > 0 ? upToNow : shown),
    figure: {
      label: 'Quorum latency',
      short: 'Quorum',
      value: upToNow.length > 0 ? `${figure(median(upToNow, sealMs) ?? 0)} ms` : '–',
    },
    key: 'Each bar is a commit, split where acks arrived. The thick line marks the write quorum. Pale parts are acks that came later.',
    holds: false,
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
            points: drawn.flatMap((commit) => partsOf(commit, false)),
          },
          {
            kind: 'bars',
            series: 'counted',
            label: null,
            points: drawn.flatMap((commit) => partsOf(commit, true)),
          },
          {
            kind: 'caps',
            series: 'seal',
            label: 'quorum',
            points: drawn.map((commit) => [commit.queuedUs, sealMs(commit)]),
          },
          {
            kind: 'cuts',
            series: 'late',
            label: null,
            points: cut.map(({ queuedUs }) => [queuedUs, top]),
          },
        ],
      },
    ],
    points: drawn.map((commit) => {
      const { returned, queuedUs, txn } = commit;
      return {
        timeUs: queuedUs,
        value: sealMs(commit),
        at: returned,
        txn,
        description: describeCommit(commit),
      };
    }),
  };
}

const isCounted =
  ({ quorumUs }: Sealed) =>
  ({ atUs }: CommitAck): boolean =>
    atUs <= quorumUs;

/** How long after it began to wait, in milliseconds. */
const msAfter = ({ queuedUs }: AckedCommit, atUs: Micros): number => msOf(atUs - queuedUs);

const sealMs = (commit: Sealed): number => msAfter(commit, commit.quorumUs);

const lastMs = (commit: Sealed): number => {
  const last = commit.acks.at(-1);
  return last ? msAfter(commit, last.atUs) : 0;
};

/** The parts of a bar between acknowledgements: those before the quorum, or those after it. */
function partsOf(commit: Sealed, counted: boolean): readonly Mark3[] {
  const ends = [0, ...commit.acks.map(({ atUs }) => msAfter(commit, atUs))];
  const seal = sealMs(commit);
  return pairs(ends)
    .filter(([, to]) => to <= seal === counted)
    .map(([from, to]) => [commit.queuedUs, from, to]);
}

/** How high the chart reaches: a copy that was away for long must not make all others small. */
function reach(commits: readonly Sealed[]): number {
  const seals = commits.map(sealMs);
  const enough = Math.max(3 * (quantile(seals, 0.9) ?? 0), 1.3 * Math.max(0, ...seals));
  return Math.min(enough, Math.max(0, ...commits.map(lastMs)));
}

function findingOf(commits: readonly Sealed[]): string {
  const last = commits.at(-1);
  if (!last) return 'No commits in this time range';
  const full = Math.max(...commits.map(({ acks }) => acks.length));
  const fullyAcked = commits.filter(({ acks }) => acks.length === full);
  const needed = last.acks.filter(isCounted(last)).length;
  const seal = figure(median(commits, sealMs) ?? 0);
  const end = figure(median(fullyAcked, lastMs) ?? 0);
  return needed < full
    ? `A write quorum (${needed} acks) takes a median of ${seal} ms; all ${full} take ${end} ms`
    : `A write quorum needs all ${full} acks and takes a median of ${seal} ms`;
}

function describeCommit(commit: Sealed): string {
  const { txn, group, acks, queuedUs, quorumUs } = commit;
  const named = acks.map((ack) => `${ack.member}\u00a0${figure(msAfter(commit, ack.atUs))}`);
  const counted = acks.filter(isCounted(commit)).length;
  const late = named.slice(counted);
  const last = acks.at(-1);
  return [
    `Transaction ${txn}, PG ${group}: write quorum after ${lengthText(quorumUs - queuedUs)}.`,
    `Acks by segment, in ms: ${named.slice(0, counted).join(' · ')}${late.length > 0 ? `, then ${late.join(' · ')}` : ''}.`,
    last ? `The last came from ${last.host}.` : '',
  ].join(' ');
}
