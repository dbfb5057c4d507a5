/**
 * Prints how many times faster the kernel runs with compiled state machines than with interpreted
 * ones, by CPU time. `processes.ts` bundles this file and runs it in its own process.
 */
import { DEFAULT_RUN } from '../../../src/scenario/presets.ts';
import { createAuroraModel } from '../../../src/sim/aurora/aurora.ts';
import {
  type ChartDriver,
  createCompiledDriver,
  createInterpretedDriver,
} from '../../../src/sim/engine/charts/driver.ts';
import { Kernel } from '../../../src/sim/engine/kernel/kernel.ts';

const EVENTS = 100_000;

const { config } = DEFAULT_RUN.scenario;
const busyConfig = { ...config, workload: { ...config.workload, perSecond: 2_000 } };

function eventsPerCpuSecond(driver: ChartDriver): number {
  const kernel = new Kernel(createAuroraModel(busyConfig), 1, [], driver);
  const before = process.cpuUsage();
  for (let i = 0; i < EVENTS; i++) kernel.step();
  const { user, system } = process.cpuUsage(before);
  return (EVENTS * 1_000_000) / (user + system);
}

// Let the JIT compiler warm up.
eventsPerCpuSecond(createCompiledDriver());
eventsPerCpuSecond(createInterpretedDriver());
console.log(
  String(
    eventsPerCpuSecond(createCompiledDriver()) / eventsPerCpuSecond(createInterpretedDriver()),
  ),
);
