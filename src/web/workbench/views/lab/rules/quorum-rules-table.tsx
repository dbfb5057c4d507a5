import type { IntervalEstimate } from '../../../../../analysis/lab/rules/rule-statistics.ts';
import type { QuorumRuleOutcomeRow } from '../../../../../graphics/scene/lab/duration-bars.ts';
import {
  formatLatencyWithInterval,
  formatPercentWithInterval,
} from '../../../../../graphics/scene/lab/rules-text.ts';
import { formatNumber } from '../../../../../text/format.ts';
import type { ExportableTable } from '../../../../kit/hooks/view-export.ts';
import { DataTable } from '../../frame/data-table.tsx';
import type { RulesExperimentState } from './use-rules-experiment.ts';

export const QuorumRulesTable = ({ rows }: Pick<RulesExperimentState, 'rows'>) => (
  <DataTable
    caption="Results under each quorum rule, with 95% confidence intervals in parentheses (simulated)."
    headers={[
      'Rule',
      'Runs',
      'Commits',
      'Write availability',
      'Read availability',
      'Runs that lost acknowledged commits',
      'Median latency',
      'p99 latency',
      'p99.9 latency',
    ]}
    rows={rows.map(({ name, stats }) => [
      name,
      formatNumber(stats.runs),
      formatNumber(stats.commits),
      formatPercentWithInterval(stats.writable),
      formatPercentWithInterval(stats.readable),
      formatNumber(stats.lossyRuns),
      ...[stats.p50Us, stats.p99Us, stats.p999Us].map((latency) =>
        stats.commits === 0 ? '–' : formatLatencyWithInterval(latency),
      ),
    ])}
  />
);

const estimateColumns = (key: string, head: string, unit: string): ExportableTable['columns'] => [
  { key, heading: `${head} (${unit}, simulated)` },
  { key: `${key}Low`, heading: `${head}, at least (${unit}, simulated)` },
  { key: `${key}High`, heading: `${head}, at most (${unit}, simulated)` },
];

const COLUMNS: ExportableTable['columns'] = [
  { key: 'rule', heading: 'Rule' },
  { key: 'runs', heading: 'Runs (number)' },
  { key: 'commits', heading: 'Commits (number)' },
  { key: 'lossyRuns', heading: 'Runs that lost answered writes (number)' },
  { key: 'lost', heading: 'Answered writes lost (number)' },
  ...estimateColumns('writable', 'Writes possible', 'part of the time'),
  ...estimateColumns('readable', 'Reads possible', 'part of the time'),
  ...estimateColumns('p50Us', 'Half of all commits within', 'µs'),
  ...estimateColumns('p99Us', '99 % within', 'µs'),
  ...estimateColumns('p999Us', '99.9 % within', 'µs'),
];

const estimateCells = ({ value, low, high }: IntervalEstimate) => [value, low, high];

/** A latency cell is empty if there were too few commits to bound that percentile. */
export const rulesExportRows = (
  rows: readonly QuorumRuleOutcomeRow[],
  caveats: readonly string[] = [],
): ExportableTable | null =>
  rows.length === 0
    ? null
    : {
        columns: COLUMNS,
        rows: rows.map(({ name, stats }) => [
          name,
          stats.runs,
          stats.commits,
          stats.lossyRuns,
          stats.lost,
          ...[stats.writable, stats.readable].flatMap(estimateCells),
          ...[stats.p50Us, stats.p99Us, stats.p999Us].flatMap(estimateCells),
        ]),
        range: [`Seeds 1 to ${rows[0]?.stats.runs ?? 0}.`, ...caveats].join(' '),
      };
