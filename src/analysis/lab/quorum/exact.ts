import { sum } from 'd3-array';
import type { QuorumRuleId } from '../rules/quorum-rule.ts';
import { type AnnualFailureRates, type MeanFailureTimes, toAnnualRates } from './failure-rates.ts';
import {
  buildFleetRateMatrix,
  firstLossRatePerYear,
  fleetLossFrequency,
  type GroupLossExposure,
  type LossFrequency,
  lossProbabilityWithinYear,
} from './fleet-risk.ts';
import { type LossKind, mapLossKinds } from './group-model.ts';
import { type FailureMarkovChain, markovChainForRule } from './markov-chain.ts';
import { stationaryDistribution, type TransitionRateMatrix } from './stationary.ts';

/** A fleet's risk of one kind of loss. */
export interface LossRisk extends LossFrequency {
  /**
   * The number of loss incidents per year. Further losses before the fleet has fully recovered
   * count as part of the same incident.
   */
  readonly perYear: number;
  /** The probability of at least one loss within a year. */
  readonly chance: number;
}

/**
 * Calculates a fleet's risk of each kind of loss under a quorum rule, from the Markov chain of one
 * protection group.
 */
export function calculateLossRisks(
  rule: QuorumRuleId,
  failures: MeanFailureTimes,
  groups: number,
): Readonly<Record<LossKind, LossRisk>> {
  const rates = toAnnualRates(failures);
  const chain = markovChainForRule(rule);
  const stationary = stationaryDistribution(buildRateMatrix(chain, rates));
  return mapLossKinds((loss) => {
    const exposures = exposuresFromChain(chain, stationary, rates, loss);
    const fleetChain = buildFleetRateMatrix(exposures, rates, groups);
    return {
      perYear: firstLossRatePerYear(fleetChain),
      chance: lossProbabilityWithinYear(fleetChain),
      ...fleetLossFrequency(exposures, rates, groups),
    };
  });
}

function buildRateMatrix(
  { states, transitions }: FailureMarkovChain,
  rates: AnnualFailureRates,
): TransitionRateMatrix {
  const matrix = states.map(() => new Float64Array(states.length));
  for (const { from, to, rate, multiplicity } of transitions)
    matrix[from]?.set([multiplicity * rates[rate]], to);
  return matrix;
}

function exposuresFromChain(
  { zones, states, transitions }: FailureMarkovChain,
  stationary: readonly number[],
  rates: AnnualFailureRates,
  loss: LossKind,
): readonly GroupLossExposure[] {
  const lossTransitions = transitions.filter(
    ({ from, to }) => !states[from]?.lost[loss] && states[to]?.lost[loss],
  );
  return Array.from({ length: zones + 1 }, (_, down) => {
    const timeFraction = (isLost: boolean): number =>
      sum(states, ({ zonesDown, lost }, i) =>
        zonesDown === down && lost[loss] === isLost ? stationary[i] : 0,
      );
    const lossesPerYear = (cause: keyof AnnualFailureRates): number =>
      sum(
        lossTransitions.filter(
          ({ from, rate }) => rate === cause && states[from]?.zonesDown === down,
        ),
        ({ from, multiplicity }) => (stationary[from] ?? 0) * multiplicity * rates[cause],
      );
    return {
      well: timeFraction(false),
      lost: timeFraction(true),
      byNodePerYear: lossesPerYear('nodePerYear'),
      byZonePerYear: lossesPerYear('zonePerYear'),
    };
  });
}
