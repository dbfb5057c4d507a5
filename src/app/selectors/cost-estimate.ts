import { estimateMonthlyBill, type MonthlyBill } from '../../scenario/cost/bill.ts';
import { describePriceSource, pricesWithOverrides } from '../../scenario/cost/prices.ts';
import { billedVolumeBytes, UsageMeter } from '../../scenario/cost/usage.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { IncrementalRunReader } from './run-reader.ts';

/**
 * The resources that a run has used up to the playhead, and the monthly cost at that rate of use.
 */
export interface CostEstimate {
  readonly usage: UsageMeter;
  /** The length of simulated time that `usage` covers. */
  readonly measuredUs: Micros;
  readonly bill: MonthlyBill;
  /** A description of where the prices come from. */
  readonly priceSource: string;
}

/**
 * Returns a function that estimates the monthly cost of the player's run. Its `priceOverrides`
 * replace the published prices.
 */
export function createCostEstimator(): (
  player: RunPlayer,
  priceOverrides: Readonly<Record<string, number>>,
) => CostEstimate {
  const reader = new IncrementalRunReader(() => new UsageMeter());
  return (player, priceOverrides) => {
    const usage = reader.readToPlayhead(player);
    const untilUs = player.shownUs();
    const { groups, instances } = player.view();
    const cluster = {
      usage,
      untilUs,
      volumeBytes: billedVolumeBytes(usage, groups.length, player.run().scenario.config),
      instances: instances.length,
    };
    return {
      usage,
      measuredUs: untilUs - usage.fromUs,
      bill: estimateMonthlyBill(cluster, pricesWithOverrides(priceOverrides)),
      priceSource: describePriceSource(priceOverrides),
    };
  };
}
