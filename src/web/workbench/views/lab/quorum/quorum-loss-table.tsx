import { LOSS_KINDS } from '../../../../../analysis/lab/quorum/group-model.ts';
import type { RuleRiskRow } from '../../../../../graphics/scene/lab/quorum-text.ts';
import {
  formatDurationFromYears,
  formatFrequency,
  formatSignificantDigits,
  LOSS_DESCRIPTIONS,
} from '../../../../../graphics/scene/lab/quorum-text.ts';
import { DataTable } from '../../frame/data-table.tsx';

/** Lists the loss rates for each quorum rule as a table. */
export const QuorumLossTable = ({ rows }: { readonly rows: readonly RuleRiskRow[] }) => (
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
    rows={rows.flatMap(({ name, risks }) =>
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
);
