import type { Statement } from '../../database/statements/statement.ts';
import type { Micros } from '../../engine/time.ts';
import type { CpuUsage } from '../messages/cpu-usage.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';

/**
 * The vCPU time per statement, derived from the measured 600,000 reads or 121,000 writes per second
 * on 32 vCPUs (SIGMOD'17 §6.1.1).
 */
const READ_CPU_US = 53;
const WRITE_CPU_US = 264;

export const statementCpuUs = ({ kind }: Statement): Micros =>
  kind === 'insert' || kind === 'update' || kind === 'delete' ? WRITE_CPU_US : READ_CPU_US;

/**
 * This many history list entries cost a statement as much again as its own work (protocol choice).
 * AWS says only that a long history list slows queries down.
 */
const HISTORY_ENTRIES_PER_COST = 500;

export const ZERO_CPU_USAGE: CpuUsage = { totalUs: 0, second: 0, currentUs: 0, previousUs: 0 };

/** The part of an instance's state that tracks the use of its vCPUs. */
interface VcpuPool {
  readonly settings: InstanceSettings;
  vcpusFreeUs: readonly Micros[];
  cpu: CpuUsage;
}

/** Returns the vCPU time that was reserved in the whole second before `second`. */
export function usageBefore(cpu: CpuUsage, second: number): Micros {
  if (second === cpu.second) return cpu.previousUs;
  return second === cpu.second + 1 ? cpu.currentUs : 0;
}

/**
 * Reserves the earliest available vCPU for a statement and returns how long the statement must
 * wait. In a deployment, the statement takes effect at the end of its slot. Otherwise it takes
 * effect at the start, so vCPUs limit throughput but add no latency while one is free (protocol
 * choice).
 */
export function reserveVcpu<Instance extends VcpuPool>(
  instance: Instance,
  statement: Statement,
  atUs: Micros,
  historyListLength: (instance: Instance) => number,
): Micros {
  const { engine, vcpus, deployment } = instance.settings;
  if (!engineHasRule(engine, 'sessions share vCPUs')) return 0;
  const freeUs = instance.vcpusFreeUs.filter((us) => us > atUs);
  const isOneFree = freeUs.length < vcpus;
  const fromUs = isOneFree ? atUs : Math.min(...freeUs);
  const factor = deployment
    ? deployment.statementCostFactor * (1 + historyListLength(instance) / HISTORY_ENTRIES_PER_COST)
    : 1;
  const costUs = Math.round(factor * statementCpuUs(statement));
  freeUs[isOneFree ? freeUs.length : freeUs.indexOf(fromUs)] = fromUs + costUs;
  instance.vcpusFreeUs = freeUs;
  const { cpu } = instance;
  const second = Math.floor(atUs / 1e6);
  instance.cpu = {
    totalUs: cpu.totalUs + costUs,
    second,
    currentUs: (second === cpu.second ? cpu.currentUs : 0) + costUs,
    previousUs: usageBefore(cpu, second),
  };
  return fromUs - atUs + (deployment ? costUs : 0);
}
