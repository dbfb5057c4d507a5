import { type Micros, seconds } from '../../../sim/engine/time.ts';

/** The mean times to failure and to recovery. Each time is exponentially distributed. */
export interface MeanFailureTimes {
  /** The mean time between failures of one node. A failure destroys the segment on that node. */
  readonly nodeEveryUs: Micros;
  /**
   * The mean time between outages of one zone. An outage makes the zone's segments unreachable but
   * preserves their data.
   */
  readonly zoneEveryUs: Micros;
  readonly zoneDownUs: Micros;
  /** The mean time to rebuild a destroyed segment on another node. */
  readonly repairUs: Micros;
}

export const YEAR_US = seconds(365.25 * 24 * 3600);

/** `MeanFailureTimes` expressed as annual rates per node, zone or segment. */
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
