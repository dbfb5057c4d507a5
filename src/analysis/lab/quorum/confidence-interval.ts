import { sum } from 'd3-array';
import type { QuorumRuleId } from '../rules/quorum-rule.ts';
import { SAMPLE_COUNT, STUDENT_T_95 } from '../samples.ts';
import { type MeanFailureTimes, toAnnualRates } from './failure-rates.ts';
import {
  buildFleetRateMatrix,
  firstLossRatePerYear,
  type GroupLossExposure,
} from './fleet-risk.ts';
import { type LossKind, mapLossKinds } from './group-model.ts';
import type { QuorumSamples } from './quorum-experiment.ts';
import { emptyObservations, type GroupObservations, mergeObservations } from './simulation.ts';

/** A simulated loss rate per year, with its 95% confidence interval. */
export interface ConfidenceInterval {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/**
 * The maximum margin of error, relative to the estimate. A larger margin means that there are too
 * few observations to trust even the confidence interval.
 */
const MAX_RELATIVE_ERROR = 0.5;

/**
 * Returns the fleet's simulated annual rate for each kind of loss, or null for a kind that was
 * observed too rarely.
 */
export function lossRateConfidenceIntervals(
  rule: QuorumRuleId,
  samples: QuorumSamples,
  failures: MeanFailureTimes,
  groups: number,
): Readonly<Record<LossKind, ConfidenceInterval | null>> {
  const observations = samples.map((sample) => sample[rule]);
  const rates = toAnnualRates(failures);
  const [all, leaveOneOut] = jackknifeSums(rule, observations);
  return mapLossKinds((loss) => {
    const perYear = (each: GroupObservations): number =>
      firstLossRatePerYear(buildFleetRateMatrix(exposuresPerYear(each, loss), rates, groups));
    if (observations.length < SAMPLE_COUNT || observations.some(({ years }) => years === 0))
      return null;
    const value = perYear(all);
    // Estimate the standard error by leaving out one sample at a time (jackknife).
    const estimates = leaveOneOut.map(perYear);
    const mean = sum(estimates) / SAMPLE_COUNT;
    const squares = sum(estimates, (estimate) => (estimate - mean) * (estimate - mean));
    const margin = STUDENT_T_95 * Math.sqrt((squares * (SAMPLE_COUNT - 1)) / SAMPLE_COUNT);
    return margin > value * MAX_RELATIVE_ERROR
      ? null
      : { value, low: value - margin, high: value + margin };
  });
}

/** Returns the sum of all samples, and for each sample the sum of all the others. */
function jackknifeSums(
  rule: QuorumRuleId,
  observations: readonly GroupObservations[],
): readonly [GroupObservations, readonly GroupObservations[]] {
  const prefixSums = (samples: readonly GroupObservations[]): readonly GroupObservations[] => {
    let sum = emptyObservations(rule);
    return [sum, ...samples.map((sample) => (sum = mergeObservations(sum, sample)))];
  };
  const before = prefixSums(observations);
  const after = prefixSums(observations.toReversed()).toReversed();
  const empty = emptyObservations(rule);
  const leaveOneOut = observations.map((_, i) =>
    mergeObservations(before[i] ?? empty, after[i + 1] ?? empty),
  );
  return [before.at(-1) ?? empty, leaveOneOut];
}

const exposuresPerYear = (
  { years, exposures }: GroupObservations,
  loss: LossKind,
): readonly GroupLossExposure[] =>
  exposures[loss].map((each) => ({
    well: each.well / years,
    lost: each.lost / years,
    byNodePerYear: each.byNodePerYear / years,
    byZonePerYear: each.byZonePerYear / years,
  }));
