import { LOSS_KINDS } from '../../../../../analysis/experiments/quorum/group.ts';
import {
  LOSS_DESCRIPTIONS,
  type RuleRiskRow,
} from '../../../../../graphics/scene/experiments/quorum-words.ts';
import type { OfferedRows } from '../../../hooks/offer.ts';

const COLUMNS: OfferedRows['columns'] = [
  { key: 'rule', head: 'Rule' },
  { key: 'what', head: 'What happens' },
  { key: 'perYear', head: 'How often (a year, computed)' },
  { key: 'simulated', head: 'How often (a year, simulated)' },
  { key: 'simulatedLow', head: 'How often, at least (a year, simulated)' },
  { key: 'simulatedHigh', head: 'How often, at most (a year, simulated)' },
  { key: 'chance', head: 'Chance within a year (part of 1, computed)' },
  { key: 'timesPerYear', head: 'Every single loss (a year, computed)' },
];

/** What every rule risks, as data; empty where the simulation has not seen enough. */
export const quorumRows = (rows: readonly RuleRiskRow[], range: string): OfferedRows => ({
  columns: COLUMNS,
  rows: rows.flatMap(({ name, risks }) =>
    LOSS_KINDS.map((loss) => {
      const { perYear, simulated, chance, timesPerYear } = risks[loss];
      const between = [simulated?.value, simulated?.low, simulated?.high];
      return [
        name,
        LOSS_DESCRIPTIONS[loss],
        perYear,
        ...between.map((each) => each ?? null),
        chance,
        timesPerYear,
      ];
    }),
  ),
  range,
});
