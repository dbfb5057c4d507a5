import { replicasIn } from '../../../../../analysis/metrics/charts/lsn-progress.ts';
import { commitsInRange, sampleAt } from '../../../../../analysis/metrics/charts/time-range.ts';
import { averageTraffic } from '../../../../../analysis/metrics/charts/traffic.ts';
import type { LsnProgressSample } from '../../../../../analysis/metrics/lsn-history.ts';
import type { AckedCommit } from '../../../../../analysis/writes/acked-commits.ts';
import type { RecordAck } from '../../../../../analysis/writes/commit-timing.ts';
import { describeGap } from '../../../../../graphics/scene/metrics/gaps.ts';
import {
  formatByteSize,
  formatThreeDigits,
  usToMs,
} from '../../../../../graphics/scene/metrics/number-format.ts';
import { SEED_TABLE_HEADERS, seedTableRows } from '../../../../../graphics/scene/metrics/seeds.ts';
import { formatClockTime } from '../../../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../../../text/format.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { CostSummary } from '../cost-summary.tsx';
import { useCostEstimate } from '../use-cost-estimate.ts';
import { useChartData } from './use-chart-data.ts';
import { useSeedRuns } from './use-seed-runs.ts';

const MAX_ROWS = 200;
const ACK_NUMBERS = [1, 2, 3, 4, 5, 6] as const;

/** The table version of the charts, with one row per commit up to the current time, newest first. */
export function ChartsTable() {
  const { metrics, context, series, plots } = useChartData('all');
  const { range, period, periodText, gaps } = series;
  const estimate = useCostEstimate();
  const shown = commitsInRange(metrics.commits, period).slice(-MAX_ROWS);
  const samples = shown.map(({ returned }) => sampleAt(metrics.lsnProgress, returned.timeUs));
  const replicas = replicasIn(samples.filter((sample) => sample !== undefined));
  const averages = averageTraffic(metrics, range, context.gaps).flat();
  const costs = new Map(averages.map((cost) => [cost.commit, cost]));
  const commitRows = shown.map((commit, i) => {
    const cost = costs.get(commit);
    const cells = [
      ...commitCells(commit),
      ...lsnCells(samples[i]),
      ...replicas.map((id) => samples[i]?.readPoints.get(id) ?? '–'),
      ...(cost ? [formatThreeDigits(cost.messages), formatByteSize(cost.bytes)] : ['–', '–']),
    ];
    return { timeUs: commit.returned.timeUs, cells };
  });
  const sinceUs = shown.length < MAX_ROWS ? 0 : (commitRows[0]?.timeUs ?? 0);
  const gapRows = gaps
    .filter(({ fromUs, toUs }) => toUs >= sinceUs && fromUs <= period.toUs)
    .map((gap) => ({
      timeUs: gap.fromUs,
      cells: [
        `Gap from ${formatClockTime(gap.fromUs)}`,
        `to ${formatClockTime(Math.min(gap.toUs, period.toUs))}`,
        describeGap(gap),
      ],
    }));
  const rows = [...commitRows, ...gapRows].sort((a, b) => a.timeUs - b.timeUs);
  // After an outage, every chart's summary opens with the same sentence.
  const findings = new Set(plots.flatMap(({ summary }) => summary.split('. ')));
  return (
    <>
      <SeedsTable />
      <DataTable
        caption={`Latest ${formatCount(shown.length, 'commit')}, newest first, times at the writer in milliseconds (simulated). ${periodText} ${[...findings].join('. ')}.`}
        headers={[
          'Commit',
          'Committed at',
          'Latency at the writer',
          'Quorum latency',
          ...ACK_NUMBERS.map((n) => `Ack ${n}`),
          'Latest LSN',
          'VCL',
          'VDL',
          ...replicas.map((id) => `${id} read point`),
          'Messages per commit',
          'Redo per commit',
        ]}
        rows={rows.map(({ cells }) => cells).reverse()}
      />
      <CostSummary estimate={estimate} />
    </>
  );
}

function SeedsTable() {
  const { overlay: seeds } = useSeedRuns();
  return (
    seeds && (
      <DataTable
        name="Other seeds"
        caption={`This run repeated with ${formatCount(seeds.count, 'seed')}, times in milliseconds (simulated).`}
        headers={SEED_TABLE_HEADERS}
        rows={seedTableRows(seeds)}
      />
    )
  );
}

const commitCells = ({ returned, txn, waitedUs, acks, queuedUs, quorumUs }: AckedCommit) => [
  `Transaction\u00a0${txn}`,
  formatClockTime(returned.timeUs),
  formatThreeDigits(usToMs(waitedUs)),
  quorumUs === null ? '–' : formatThreeDigits(usToMs(quorumUs - queuedUs)),
  ...ACK_NUMBERS.map((_, i) => formatAck(acks[i], queuedUs)),
];

const formatAck = (ack: RecordAck | undefined, queuedUs: number): string =>
  ack ? `${formatThreeDigits(usToMs(ack.atUs - queuedUs))}\u00a0${ack.member}` : '–';

const lsnCells = (sample: LsnProgressSample | undefined): readonly (string | number)[] =>
  sample ? [sample.allocated || '–', sample.vcl || '–', sample.vdl || '–'] : ['–', '–', '–'];
