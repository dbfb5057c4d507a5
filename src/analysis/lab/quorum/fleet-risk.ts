import { sum } from 'd3-array';
import type { AnnualFailureRates } from './failure-rates.ts';
import { stationaryDistribution, type TransitionRateMatrix } from './stationary.ts';

/**
 * Loss statistics of one protection group while a given number of zones is down. Arrays of these
 * are indexed by that number.
 */
export interface GroupLossExposure {
  /**
   * The fraction of total time with this many zones down and no loss. Results files store it under
   * this key.
   */
  readonly well: number;
  /** The number of losses per year caused by a node failure while this many zones are down. */
  readonly byNodePerYear: number;
  /**
   * The number of losses per year caused by another zone failing while this many zones are down.
   */
  readonly byZonePerYear: number;
  /** The fraction of total time with this many zones down and the loss in effect. */
  readonly lost: number;
}

/** The frequency and duration of losses, counting each one even if it overlaps an earlier loss. */
export interface LossFrequency {
  /**
   * The number of losses per year. A zone outage that affects many groups at once counts as one
   * loss.
   */
  readonly timesPerYear: number;
  /** The approximate duration of a loss for an affected group. */
  readonly lastsYears: number;
}

/**
 * Scales the exposures of one group to the loss frequency of a fleet of `groups` identical groups.
 */
export function fleetLossFrequency(
  exposures: readonly GroupLossExposure[],
  rates: AnnualFailureRates,
  groups: number,
): LossFrequency {
  const zones = exposures.length - 1;
  const distribution = zonesDownDistribution(zones, rates);
  let timesPerYear = 0;
  let lostYears = 0;
  // Each iteration counts the losses that begin while `down` zones are down. These are caused
  // either by a node failure, or by the zone failure that led to this state, whose rate was
  // computed in the previous iteration.
  let fleetLossRate = 0;
  let groupLossRate = 0;
  for (const [down, { lost, byNodePerYear, byZonePerYear }] of exposures.entries()) {
    fleetLossRate += groups * byNodePerYear;
    groupLossRate += byNodePerYear;
    timesPerYear += fleetLossRate;
    if (groupLossRate > 0) lostYears += (fleetLossRate * lost) / groupLossRate;
    const failures = (distribution[down] ?? 0) * (zones - down) * rates.zonePerYear;
    fleetLossRate = failures * probabilityOfAny(groups, safeDivide(byZonePerYear, failures));
    groupLossRate = byZonePerYear;
  }
  return { timesPerYear, lastsYears: safeDivide(lostYears, timesPerYear) };
}

/**
 * Builds the annual transition rates of the fleet's Markov chain. State i has i zones down and no
 * loss; the last state is the loss, and is absorbing.
 *
 * The groups share their zones, and are treated as independent given the number of zones that are
 * down. In reality they also share the duration of an outage, so their losses cluster in long
 * outages. The model spreads those losses out, and therefore overestimates the loss rate.
 */
export function buildFleetRateMatrix(
  exposures: readonly GroupLossExposure[],
  rates: AnnualFailureRates,
  groups: number,
): TransitionRateMatrix {
  const zones = exposures.length - 1;
  const lossState = zones + 1;
  const matrix = exposures.map(({ well, byNodePerYear, byZonePerYear }, down) => {
    const failPerYear = (zones - down) * rates.zonePerYear;
    const immediateLoss = probabilityOfAny(groups, safeDivide(byZonePerYear, well * failPerYear));
    const row = new Float64Array(lossState + 1);
    if (down < zones) row[down + 1] = failPerYear * (1 - immediateLoss);
    if (down > 0) row[down - 1] = down * rates.zoneBackPerYear;
    row[lossState] = failPerYear * immediateLoss + groups * safeDivide(byNodePerYear, well);
    return row;
  });
  return [...matrix, new Float64Array(lossState + 1)];
}

/**
 * Returns the annual loss rate, assuming that the fleet becomes fully healthy immediately after
 * each loss.
 */
export function firstLossRatePerYear(matrix: TransitionRateMatrix): number {
  const losses = matrix.slice(0, -1).map((row) => row.at(-1) ?? 0);
  const distribution = stationaryDistribution(
    losses.map((loss, down) => {
      const row = matrix[down]?.slice(0, -1) ?? new Float64Array();
      if (down > 0) row[0] = (row[0] ?? 0) + loss;
      return row;
    }),
  );
  return losses.reduce((sum, loss, down) => sum + loss * (distribution[down] ?? 0), 0);
}

/** Divides, but returns 0 if the numerator is 0, even when the denominator is also 0. */
const safeDivide = (numerator: number, denominator: number): number =>
  numerator === 0 ? 0 : numerator / denominator;

/** Returns the fraction of time for which 0, 1, 2, … zones are down. */
function zonesDownDistribution(
  zones: number,
  { zonePerYear, zoneBackPerYear }: AnnualFailureRates,
): readonly number[] {
  let weight = 1;
  const weights = Array.from({ length: zones + 1 }, (_, down) => {
    if (down > 0) weight *= ((zones - down + 1) * zonePerYear) / (down * zoneBackPerYear);
    return weight;
  });
  const total = sum(weights);
  return weights.map((each) => each / total);
}

const probabilityOfEither = (a: number, b: number): number => a + b * (1 - a);

/**
 * Returns the probability that at least one of `count` independent events occurs. Unlike 1 − (1 −
 * p)^n, this keeps its precision for tiny probabilities.
 */
function probabilityOfAny(count: number, probability: number): number {
  let result = 0;
  let power = Math.min(1, probability);
  for (let left = count; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result = probabilityOfEither(result, power);
    power = probabilityOfEither(power, power);
  }
  return result;
}

/** The maximum probability of any transition within the initial time step. */
const MAX_STEP_PROBABILITY = 1e-9;

/**
 * Returns the probability that a healthy fleet suffers a loss within one year. Starts from the
 * transition matrix of a tiny time step and squares it until the step is a year long. The diagonal
 * is derived from the other entries, so that no small probability is computed by subtraction.
 */
export function lossProbabilityWithinYear(matrix: TransitionRateMatrix): number {
  const rows = matrix.map((row) => [...row]);
  const maxRate = Math.max(...rows.map((row) => sum(row)));
  let years = 1;
  let doublings = 0;
  for (; maxRate * years > MAX_STEP_PROBABILITY; years /= 2) doublings++;
  let step = rows.map((row) => row.map((rate) => rate * years));
  for (; doublings > 0; doublings--) step = squareTransitionMatrix(step);
  // Rounding errors can push the result slightly above 1.
  return Math.min(1, step[0]?.at(-1) ?? 0);
}

function squareTransitionMatrix(step: readonly (readonly number[])[]): number[][] {
  const stays = step.map((row) => Math.max(0, 1 - sum(row)));
  return step.map((row, from) =>
    row.map((direct, to) => {
      if (from === to) return 0;
      const directPaths = direct * ((stays[from] ?? 0) + (stays[to] ?? 0));
      return row.reduce(
        (probability, first, via) => probability + first * (step[via]?.[to] ?? 0),
        directPaths,
      );
    }),
  );
}
