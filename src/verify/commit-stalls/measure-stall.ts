import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { createCompiledDriver } from '../../sim/engine/charts/driver.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import type { SingleFault } from './single-faults.ts';
import { type CommitStall, CommitStallMeter } from './stall-meter.ts';

/** When the fault is injected. The delay lets the workload start first. */
const FAULT_AT_US = millis(20);

const driver = createCompiledDriver();

/**
 * Runs a cluster for `lengthUs` with its workload enabled and one permanent fault, and returns the
 * longest commit stall. The run ends early if the volume must grow while the control plane is down,
 * because only the control plane can add protection groups.
 */
export function measureLongestStall(
  config: ClusterConfig,
  fault: SingleFault,
  { seed, lengthUs }: { readonly seed: number; readonly lengthUs: Micros },
): CommitStall {
  // A read-only workload has no commits to measure, so change it to 50% writes.
  const readPermille = config.workload.readPermille < 1_000 ? config.workload.readPermille : 500;
  const configWithLoad = { ...config, workload: { ...config.workload, on: true, readPermille } };
  const interventions = fault.acts.map((act) => ({ at: { timeUs: FAULT_AT_US, n: 0 }, act }));
  const world = new Kernel(createAuroraModel(configWithLoad), seed, interventions, driver);
  const stopsAtGrowth = fault.acts.some(({ op }) => op === 'control');
  const meter = new CommitStallMeter();
  for (const event of world.runUntil(lengthUs)) {
    meter.observe(event);
    if (stopsAtGrowth && event.notes.some(({ type }) => type === 'growth-asked'))
      return meter.longest(event.timeUs);
  }
  return meter.longest(lengthUs);
}
