import { estimateMonthlyBill, type MonthlyBill } from '../../scenario/cost/bill.ts';
import { describePriceSource, pricesWithOverrides } from '../../scenario/cost/prices.ts';
import { billedVolumeBytes, UsageMeter } from '../../scenario/cost/usage.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { RunReader } from './run-reader.ts';

/** What a run used up to the present moment, and what a month of that costs. */
export interface CostEstimate {
  readonly usage: UsageMeter;
  /** How much of the run that is. */
  readonly countedUs: Micros;
  readonly bill: MonthlyBill;
  /** Where its prices come from. */
  readonly origin: string;
}

/** Makes out bills of a player's run, with these prices in place of published ones. */
export function billing(): (
  player: RunPlayer,
  typed: Readonly<Record<string, number>>,
) => CostEstimate {
  const reader = new RunReader(() => new UsageMeter());
  return (player, typed) => {
    const usage = reader.upToNow(player);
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
      countedUs: untilUs - usage.fromUs,
      bill: estimateMonthlyBill(cluster, pricesWithOverrides(typed)),
      origin: describePriceSource(typed),
    };
  };
}
