import type { RecordAck } from '../../../../../analysis/log/log-history.ts';
import type { LsnProgressSample } from '../../../../../analysis/metrics/lsn-history.ts';
import type { RunMetrics } from '../../../../../analysis/metrics/metrics-history.ts';
import {
  formatByteSize,
  formatThreeDigits,
  usToMs,
} from '../../../../../graphics/scene/metrics/axis-format.ts';
import { buildMetricsPlots } from '../../../../../graphics/scene/metrics/plots.ts';
import { SEED_TABLE_HEADERS, seedTableRows } from '../../../../../graphics/scene/metrics/seeds.ts';
import { commitsInRange } from '../../../../../graphics/scene/metrics/time-range.ts';
import {
  averageTrafficPerCommit,
  messageCount,
} from '../../../../../graphics/scene/metrics/traffic.ts';
import { formatClockTime } from '../../../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../../../text/format.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { CostSummary } from '../cost-summary.tsx';
import { useCostEstimate } from '../use-cost-estimate.ts';
import { useMetrics } from './use-metrics.ts';
import { useSeedRuns } from './use-seed-runs.ts';

const MAX_ROWS = 200;
const ACK_NUMBERS = [1, 2, 3, 4, 5, 6] as const;

/**
 * The table version of the metrics view, with one row per commit up to the current time, newest
 * first.
 */
export function ChartsTable() {
  const { metrics, range, present } = useMetrics('all');
  const { overlay: seeds } = useSeedRuns();
  const estimate = useCostEstimate();
  const { nowUs } = present;
  const shown = commitsInRange(metrics.commits, { ...range, toUs: nowUs }).slice(-MAX_ROWS);
  const replicas = [...(metrics.lsnProgress.at(-1)?.readPoints.keys() ?? [])].toSorted();
  const findings = buildMetricsPlots(metrics, range, present).map(({ summary }) => summary);
  const rows = averageTrafficPerCommit(metrics.commits, shown).map((cost) => {
    const { returned, txn, waitedUs, acks, queuedUs, quorumUs } = cost.commit;
    const { timeUs } = returned;
    const frontier = sampleAt(metrics.lsnProgress, timeUs);
    return [
      `Transaction\u00a0${txn}`,
      formatClockTime(timeUs),
      formatThreeDigits(usToMs(waitedUs)),
      quorumUs === null ? '–' : formatThreeDigits(usToMs(quorumUs - queuedUs)),
      ...ACK_NUMBERS.map((_, i) => formatAck(acks[i], queuedUs)),
      ...lsnCells(frontier),
      ...replicas.map((id) => frontier?.readPoints.get(id) ?? '–'),
      ...replicas.map((id) => formatLag(metrics, id, timeUs)),
      sampleAt(present.segmentHealth, timeUs)?.healthy ?? '–',
      formatThreeDigits(messageCount(cost)),
      formatByteSize(cost.bytes),
    ];
  });
  const seedsTable = seeds ? (
    <DataTable
      name="Other seeds"
      caption={`This run repeated with ${formatCount(seeds.count, 'seed')}, times in milliseconds (simulated).`}
      headers={SEED_TABLE_HEADERS}
      rows={seedTableRows(seeds)}
    />
  ) : null;
  return (
    <>
      {seedsTable}
      <DataTable
        caption={`Latest ${formatCount(rows.length, 'commit')}, newest first, times in milliseconds (simulated). ${findings.join('. ')}.`}
        headers={[
          'Commit',
          'Committed at',
          'Latency',
          'Quorum latency',
          ...ACK_NUMBERS.map((n) => `Ack ${n}`),
          'Latest LSN',
          'VCL',
          'VDL',
          ...replicas.map((id) => `${id} read point`),
          ...replicas.map((id) => `${id} lag`),
          'Healthy copies',
          'Messages per commit',
          'Redo per commit',
        ]}
        rows={rows.toReversed()}
      />
      <CostSummary estimate={estimate} />
    </>
  );
}

const formatAck = (ack: RecordAck | undefined, queuedUs: number): string =>
  ack ? `${formatThreeDigits(usToMs(ack.atUs - queuedUs))}\u00a0${ack.member}` : '–';

/** Returns the latest sample at or before the given time. */
const sampleAt = <S extends { readonly at: { readonly timeUs: number } }>(
  samples: readonly S[],
  timeUs: number,
): S | undefined => samples.findLast(({ at }) => at.timeUs <= timeUs);

const lsnCells = (sample: LsnProgressSample | undefined): readonly (string | number)[] =>
  sample ? [sample.allocated || '–', sample.vcl || '–', sample.vdl || '–'] : ['–', '–', '–'];

function formatLag({ lags }: RunMetrics, id: string, timeUs: number): string {
  const sample = lags.findLast(({ at, replica }) => replica === id && at.timeUs <= timeUs);
  return sample ? formatThreeDigits(usToMs(sample.lagUs)) : '–';
}
