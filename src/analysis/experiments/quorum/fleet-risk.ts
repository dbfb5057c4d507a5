import type { AnnualFailureRates } from './failure-rates.ts';
import { stationaryDistribution, type TransitionRateMatrix } from './stationary.ts';

/** What is known of one group while so many of its zones are down, from none on. */
export interface GroupLossExposure {
  /** Share of all time that it is so, with nothing lost. */
  readonly well: number;
  /** How often a year a node then fails, and something is lost by it. */
  readonly byNodePerYear: number;
  /** How often a year another zone then fails, and something is lost by it. */
  readonly byZonePerYear: number;
  /** Share of all time that it is so, and something is lost. */
  readonly lost: number;
}

/** Every single loss. */
export interface LossFrequency {
  /** How many times a year something more is lost. Groups that one zone takes at once count once. */
  readonly timesPerYear: number;
  /** For how long a group that is struck has lost it, about. */
  readonly lastsYears: number;
}

/** Counts every loss of a fleet whose groups are like this one. */
export function fleetLossFrequency(
  exposures: readonly GroupLossExposure[],
  rates: AnnualFailureRates,
  groups: number,
): LossFrequency {
  const zones = exposures.length - 1;
  const distribution = zonesDownDistribution(zones, rates);
  let timesPerYear = 0;
  let lostYears = 0;
  // Those that the last zone took, and those that a node takes now, are lost with so many zones down.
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
 * What a fleet goes through until something is lost in it: from so many zones down to so many, a year. The last state
 * is the loss, and nothing leads away from it.
 *
 * Groups share their zones; while the same number of zones is down, each goes its own way. That they also share for how
 * long it has been so is neglected. Losses that long outages bring in numbers are spread out by it, so it errs towards too often.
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

/** How often a year it would come to a loss if all were well again at once. */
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

/** A part of a whole that may be nothing, and is not to exceed it by rounding or by chance. */
const safeDivide = (numerator: number, denominator: number): number =>
  numerator === 0 ? 0 : numerator / denominator;

/** How much of the time so many zones are down. */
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

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const probabilityOfEither = (a: number, b: number): number => a + b * (1 - a);

/** The chance that something of this chance happens to one of so many. Small ones keep their digits. */
function probabilityOfAny(count: number, probability: number): number {
  let result = 0;
  let power = Math.min(1, probability);
  for (let left = count; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result = probabilityOfEither(result, power);
    power = probabilityOfEither(power, power);
  }
  return result;
}

/** Steps in which nothing happens but for one time in a thousand million. */
const MAX_STEP_PROBABILITY = 1e-9;

/**
 * The chance to have come from all being well to a loss within a year: the step of a moment, doubled until it is
 * a year. What stays is what does not go, so that nothing small is ever a difference.
 */
export function lossProbabilityWithinYear(matrix: TransitionRateMatrix): number {
  const rows = matrix.map((row) => [...row]);
  const maxRate = Math.max(...rows.map(sum));
  let years = 1;
  let doublings = 0;
  for (; maxRate * years > MAX_STEP_PROBABILITY; years /= 2) doublings++;
  let step = rows.map((row) => row.map((rate) => rate * years));
  for (; doublings > 0; doublings--) step = squareTransitionMatrix(step);
  // Rounding may lead a little above.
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
