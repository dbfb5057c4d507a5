import { estimateMonthlyBill, type MonthlyBill } from '../../scenario/cost/bill.ts';
import { describePriceSource, pricesWithOverrides } from '../../scenario/cost/prices.ts';
import { billedVolumeBytes, UsageMeter } from '../../scenario/cost/usage.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { IncrementalRunReader } from './run-reader.ts';

/** What a run used up to the present moment, and what a month of that costs. */
export interface CostEstimate {
  readonly usage: UsageMeter;
  /** How much of the run that is. */
  readonly measuredUs: Micros;
  readonly bill: MonthlyBill;
  /** Where its prices come from. */
  readonly priceSource: string;
}

/** Makes out bills of a player's run, with these prices in place of published ones. */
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
