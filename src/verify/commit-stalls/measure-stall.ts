import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { createCompiledDriver } from '../../sim/engine/charts/driver.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import type { SingleFault } from './single-faults.ts';
import { type CommitStall, CommitStallMeter } from './stall-meter.ts';

/** By then the workload is under way. */
const FAULT_AT_US = millis(20);

const driver = createCompiledDriver();

/**
 * The longest commit stall of a cluster under its own workload, switched on if need be, and one lasting fault.
 * The measurement ends early if the volume has to grow while the control plane, which adds groups, is down.
 */
export function measureLongestStall(
  config: ClusterConfig,
  fault: SingleFault,
  { seed, lengthUs }: { readonly seed: number; readonly lengthUs: Micros },
): CommitStall {
  // A read-only workload has no commits to measure, so half of it writes.
  const readPermille = config.workload.readPermille < 1_000 ? config.workload.readPermille : 500;
  const configWithLoad = { ...config, workload: { ...config.workload, on: true, readPermille } };
  const interventions = fault.acts.map((act) => ({ at: { timeUs: FAULT_AT_US, n: 0 }, act }));
  const world = new Kernel(createAuroraModel(configWithLoad), seed, interventions, driver);
  const stopsAtGrowth = fault.acts.some(({ op }) => op === 'control');
  const meter = new CommitStallMeter();
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= lengthUs) {
    const event = world.step();
    if (event === null) break;
    meter.observe(event);
    if (stopsAtGrowth && event.notes.some(({ type }) => type === 'growth-asked'))
      return meter.longest(event.timeUs);
  }
  return meter.longest(lengthUs);
}
