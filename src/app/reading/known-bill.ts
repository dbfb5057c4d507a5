import { type Bill, billOf } from '../../scenario/cost/bill.ts';
import { priceSource, pricesWith } from '../../scenario/cost/prices.ts';
import { Usage, volumeBytesOf } from '../../scenario/cost/usage.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { RunReader } from './run-reader.ts';

/** What a run used up to the present moment, and what a month of that costs. */
export interface CostEstimate {
  readonly usage: Usage;
  /** How much of the run that is. */
  readonly countedUs: Micros;
  readonly bill: Bill;
  /** Where its prices come from. */
  readonly origin: string;
}

/** Makes out bills of a player's run, with these prices in place of published ones. */
export function billing(): (
  player: RunPlayer,
  typed: Readonly<Record<string, number>>,
) => CostEstimate {
  const reader = new RunReader(() => new Usage());
  return (player, typed) => {
    const usage = reader.upToNow(player);
    const untilUs = player.shownUs();
    const { groups, instances } = player.view();
    const cluster = {
      usage,
      untilUs,
      volumeBytes: volumeBytesOf(usage, groups.length, player.run().scenario.config),
      instances: instances.length,
    };
    return {
      usage,
      countedUs: untilUs - usage.fromUs,
      bill: billOf(cluster, pricesWith(typed)),
      origin: priceSource(typed),
    };
  };
}
