import {
  shareEstimate,
  waitEstimate,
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
        rows={used.rows.map(({ name, figures }) => [
          name,
          formatNumber(figures.runs),
          formatNumber(figures.commits),
          shareEstimate(figures.writable),
          shareEstimate(figures.readable),
          formatNumber(figures.lossyRuns),
          ...[figures.p50Us, figures.p99Us, figures.p999Us].map((wait) =>
            figures.commits === 0 ? '–' : waitEstimate(wait),
          ),
        ])}
      />
    </RulesFrame>
  );
}
