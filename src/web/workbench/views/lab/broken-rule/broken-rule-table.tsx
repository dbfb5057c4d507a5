import { formatClockTime } from '../../../../../sim/aurora/narration/clock-text.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { BrokenRuleExperimentLayout } from './broken-rule-chart.tsx';
import { RUN_VARIANT_LABELS } from './counterexample-steps.tsx';
import { useBrokenRuleExperiment } from './use-broken-rule-experiment.ts';

/** Lists the counterexample's steps as a table. */
export function BrokenRuleTable() {
  const { rule, counterexample } = useBrokenRuleExperiment();
  return (
    <BrokenRuleExperimentLayout>
      {counterexample === null ? null : (
        <DataTable
          caption={`“${rule.title}”: the same actions with the rule broken and in place (simulated).`}
          headers={['Step', 'Time', 'Run', 'What happens']}
          rows={counterexample.lines.map(({ at, side, says }, i) => [
            i + 1,
            formatClockTime(at.timeUs),
            RUN_VARIANT_LABELS[side],
            says,
          ])}
        />
      )}
    </BrokenRuleExperimentLayout>
  );
}
