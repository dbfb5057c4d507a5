import { LOSS_KINDS } from '../../../../../analysis/experiments/quorum/group-model.ts';
import {
  formatDurationFromYears,
  formatFrequency,
  formatSignificantDigits,
  LOSS_DESCRIPTIONS,
} from '../../../../../graphics/scene/experiments/quorum-text.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { QuorumExperimentLayout } from './quorum-loss-chart.tsx';
import { useQuorumExperiment } from './use-quorum-experiment.ts';

/** Lists the loss rates for each quorum rule as a table. */
export function QuorumLossTable() {
  const experiment = useQuorumExperiment();
  return (
    <QuorumExperimentLayout experiment={experiment}>
      <DataTable
        caption="How often each loss occurs anywhere in the fleet, under each quorum rule. The rate of data loss is an upper bound."
        headers={[
          'Rule and loss',
          'Frequency (calculated)',
          'Times per year (calculated)',
          'Times per year (simulated, 95% confidence interval)',
          'Probability within a year (calculated)',
          'Times per year, including overlapping losses (calculated)',
          'Typical duration (calculated)',
        ]}
        rows={experiment.rows.flatMap(({ name, risks }) =>
          LOSS_KINDS.map((loss) => {
            const { perYear, timesPerYear, chance, lastsYears, simulated } = risks[loss];
            return [
              `${name}: ${LOSS_DESCRIPTIONS[loss]}`,
              formatFrequency(perYear),
              formatSignificantDigits(perYear),
              simulated
                ? `${formatSignificantDigits(simulated.low)} to ${formatSignificantDigits(simulated.high)}`
                : '–',
              formatSignificantDigits(chance),
              formatSignificantDigits(timesPerYear),
              loss === 'data' ? '–' : formatDurationFromYears(lastsYears),
            ];
          }),
        )}
      />
    </QuorumExperimentLayout>
  );
}
