import { LOSS_KINDS } from '../../../../../analysis/lab/quorum/group-model.ts';
import type { RuleRiskRow } from '../../../../../graphics/scene/lab/quorum-text.ts';
import {
  formatDurationFromYears,
  formatFrequency,
  formatSignificantDigits,
  LOSS_DESCRIPTIONS,
} from '../../../../../graphics/scene/lab/quorum-text.ts';
import type { ExportableTable } from '../../../../kit/hooks/view-export.ts';
import { DataTable } from '../../frame/data-table.tsx';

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

const COLUMNS: ExportableTable['columns'] = [
  { key: 'rule', heading: 'Rule' },
  { key: 'what', heading: 'What happens' },
  { key: 'perYear', heading: 'How often (a year, computed)' },
  { key: 'simulated', heading: 'How often (a year, simulated)' },
  { key: 'simulatedLow', heading: 'How often, at least (a year, simulated)' },
  { key: 'simulatedHigh', heading: 'How often, at most (a year, simulated)' },
  { key: 'chance', heading: 'Chance within a year (part of 1, computed)' },
  { key: 'timesPerYear', heading: 'Every single loss (a year, computed)' },
];

/** The simulated columns are null where the simulation observed too few losses. */
export const quorumExportRows = (rows: readonly RuleRiskRow[], range: string): ExportableTable => ({
  columns: COLUMNS,
  rows: rows.flatMap(({ name, risks }) =>
    LOSS_KINDS.map((loss) => {
      const { perYear, simulated, chance, timesPerYear } = risks[loss];
      const estimate = simulated
        ? [simulated.value, simulated.low, simulated.high]
        : [null, null, null];
      return [name, LOSS_DESCRIPTIONS[loss], perYear, ...estimate, chance, timesPerYear];
    }),
  ),
  range,
});
