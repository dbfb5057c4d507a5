import { numberText } from '../../../../scene/drawing/amount-words.ts';
import { shareEstimate, waitEstimate } from '../../../../scene/laboratory/rules-words.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { RulesFrame } from './rules-question.tsx';
import { useRules } from './use-rules.ts';

/** The figures of each rule, with what they lie between. */
export function RulesTable() {
  const used = useRules();
  return (
    <RulesFrame used={used}>
      <DataTable
        caption="What clients had under each rule, and in brackets what it lies between 95 times in 100; simulated."
        heads={[
          'Rule',
          'Runs',
          'Commits',
          'Writes possible',
          'Reads possible',
          'Runs that lost answered writes',
          'Half of all commits within',
          '99 %',
          '99.9 %',
        ]}
        rows={used.rows.map(({ name, figures }) => [
          name,
          numberText(figures.runs),
          numberText(figures.commits),
          shareEstimate(figures.writable),
          shareEstimate(figures.readable),
          numberText(figures.lossyRuns),
          ...[figures.p50Us, figures.p99Us, figures.p999Us].map((wait) =>
            figures.commits === 0 ? '–' : waitEstimate(wait),
          ),
        ])}
      />
    </RulesFrame>
  );
}
