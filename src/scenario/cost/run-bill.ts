import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { estimateMonthlyBill, type MonthlyBill } from './bill.ts';
import { type BilledInstances, chooseInstances } from './instance-classes.ts';
import { pricesWithOverrides } from './prices.ts';
import { billedVolumeBytes, type UsageMeter } from './usage.ts';

/** Earlier in a run, its first statement would pass for a heavy load. */
const MIN_SIZING_US = millis(10);

export interface RunBill {
  readonly bill: MonthlyBill;
  readonly instances: BilledInstances;
}

/** Bills a month of the usage that was counted up to `untilUs`, on instances that can carry it. */
export function billRun(
  usage: UsageMeter,
  untilUs: Micros,
  view: ClusterView,
  config: ClusterConfig,
  priceOverrides: Readonly<Record<string, number>> = {},
): RunBill {
  const sizingUs = Math.max(MIN_SIZING_US, untilUs) - usage.fromUs;
  const vcpusNeeded = usage.cpu.busiestUs / Math.max(1, sizingUs);
  const instances = chooseInstances(view.instances, vcpusNeeded);
  const volumeBytes = billedVolumeBytes(usage, view.groups.length, config);
  const bill = estimateMonthlyBill(
    { usage, untilUs, volumeBytes, instances: instances.classes.length },
    pricesWithOverrides(priceOverrides, instances.publishedPrice),
  );
  return { bill, instances };
}
