import { LOSS_KINDS } from '../../../../../analysis/lab/quorum/group-model.ts';
import {
  LOSS_DESCRIPTIONS,
  type RuleRiskRow,
} from '../../../../../graphics/scene/lab/quorum-text.ts';
import type { ExportableTable } from '../../../../kit/hooks/view-export.ts';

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

/**
 * Converts the loss rates to an exportable table. The simulated columns are null where the
 * simulation observed too few losses.
 */
export const quorumExportRows = (rows: readonly RuleRiskRow[], range: string): ExportableTable => ({
  columns: COLUMNS,
  rows: rows.flatMap(({ name, risks }) =>
    LOSS_KINDS.map((loss) => {
      const { perYear, simulated, chance, timesPerYear } = risks[loss];
      const estimate = [simulated?.value, simulated?.low, simulated?.high];
      return [
        name,
        LOSS_DESCRIPTIONS[loss],
        perYear,
        ...estimate.map((each) => each ?? null),
        chance,
        timesPerYear,
      ];
    }),
  ),
  range,
});
