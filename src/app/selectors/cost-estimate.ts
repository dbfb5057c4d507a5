import { formatInstanceClasses } from '../../scenario/cost/instance-classes.ts';
import { describePriceSource } from '../../scenario/cost/prices.ts';
import { billRun, type RunBill } from '../../scenario/cost/run-bill.ts';
import { UsageMeter } from '../../scenario/cost/usage.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import { IncrementalRunReader } from './run-reader.ts';

/**
 * The resources that a run has used up to the playhead, and the monthly cost at that rate of use.
 */
export interface CostEstimate extends RunBill {
  readonly usage: UsageMeter;
  /** The length of simulated time that `usage` covers. */
  readonly measuredUs: Micros;
  /** A description of where the prices come from, and of the instances that they are for. */
  readonly priceSource: string;
}

/**
 * Returns a function that estimates the monthly cost of the player's run. Its `priceOverrides`
 * replace the published prices.
 */
export function createCostEstimator() {
  const reader = new IncrementalRunReader(() => new UsageMeter());
  return (
    player: ReadonlyPlayer,
    priceOverrides: Readonly<Record<string, number>>,
  ): CostEstimate => {
    const usage = reader.readToPlayhead(player);
    const untilUs = player.shownUs();
    const { config } = player.run().scenario;
    const { bill, instances } = billRun(usage, untilUs, player.view(), config, priceOverrides);
    return {
      usage,
      measuredUs: untilUs - usage.fromUs,
      bill,
      instances,
      priceSource: `${describePriceSource(priceOverrides)}; for ${formatInstanceClasses(instances)}`,
    };
  };
}
