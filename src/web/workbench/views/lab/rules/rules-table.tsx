import {
  formatLatencyWithInterval,
  formatPercentWithInterval,
} from '../../../../../graphics/scene/experiments/rules-words.ts';
import { formatNumber } from '../../../../../text/format.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { RulesFrame } from './rules-question.tsx';
import { useRules } from './use-rules.ts';

/** The figures of each rule, with what they lie between. */
export function RulesTable() {
  const used = useRules();
  return (
    <RulesFrame used={used}>
      <DataTable
        caption="Results under each quorum rule, with 95% confidence intervals in parentheses (simulated)."
        heads={[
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
        rows={used.rows.map(({ name, stats }) => [
          name,
          formatNumber(stats.runs),
          formatNumber(stats.commits),
          formatPercentWithInterval(stats.writable),
          formatPercentWithInterval(stats.readable),
          formatNumber(stats.lossyRuns),
          ...[stats.p50Us, stats.p99Us, stats.p999Us].map((wait) =>
            stats.commits === 0 ? '–' : formatLatencyWithInterval(wait),
          ),
        ])}
      />
    </RulesFrame>
  );
}
