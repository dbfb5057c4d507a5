import { type Micros, seconds } from '../../../sim/engine/time.ts';

/** What fails, and how long it takes to come back. Each length of time is a mean of exponential ones. */
export interface MeanFailureTimes {
  /** Between two failures of one node that destroy the copy of a group on it. */
  readonly nodeEveryUs: Micros;
  /** Between two failures of one zone. Its copies are out of reach, and keep what they have. */
  readonly zoneEveryUs: Micros;
  readonly zoneDownUs: Micros;
  /** Until a destroyed copy is there again, on another node. */
  readonly repairUs: Micros;
}

export const YEAR_US = seconds(365.25 * 24 * 3600);

/** The same as rates, each for one node, zone or copy. */
export interface AnnualFailureRates {
  readonly nodePerYear: number;
  readonly zonePerYear: number;
  readonly zoneBackPerYear: number;
  readonly repairPerYear: number;
}

export const toAnnualRates = (failures: MeanFailureTimes): AnnualFailureRates => ({
  nodePerYear: YEAR_US / failures.nodeEveryUs,
  zonePerYear: YEAR_US / failures.zoneEveryUs,
  zoneBackPerYear: YEAR_US / failures.zoneDownUs,
  repairPerYear: YEAR_US / failures.repairUs,
});
