import {
  formatLatencyWithInterval,
  formatPercentWithInterval,
} from '../../../../../graphics/scene/lab/rules-text.ts';
import { formatNumber } from '../../../../../text/format.ts';
import { DataTable } from '../../frame/data-table.tsx';
import type { RulesExperimentState } from './use-rules-experiment.ts';

/** Lists each quorum rule's statistics with their confidence intervals. */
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
