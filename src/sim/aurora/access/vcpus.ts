import type { Statement } from '../../database/statements/statement.ts';
import type { Micros } from '../../engine/time.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';

/**
 * The vCPU time per statement, derived from the measured 600,000 reads or 121,000 writes per second
 * on 32 vCPUs (SIGMOD'17 §6.1.1).
 */
const READ_CPU_US = 53;
const WRITE_CPU_US = 264;

/** The part of an instance's state that tracks when its busy vCPUs become free. */
interface VcpuPool {
  readonly settings: InstanceSettings;
  vcpusFreeUs: readonly Micros[];
}

/**
 * Reserves the earliest available vCPU for a statement and returns how long the statement must
 * wait. The statement takes effect at the start of its slot (protocol choice), so vCPUs limit
 * throughput but add no latency while one is free.
 */
export function reserveVcpu(instance: VcpuPool, { kind }: Statement, atUs: Micros): Micros {
  const { engine, vcpus } = instance.settings;
  if (!engineHasRule(engine, 'sessions share vCPUs')) return 0;
  const freeUs = instance.vcpusFreeUs.filter((us) => us > atUs);
  const isOneFree = freeUs.length < vcpus;
  const fromUs = isOneFree ? atUs : Math.min(...freeUs);
  const isWrite = kind === 'insert' || kind === 'update' || kind === 'delete';
  const vcpu = isOneFree ? freeUs.length : freeUs.indexOf(fromUs);
  freeUs[vcpu] = fromUs + (isWrite ? WRITE_CPU_US : READ_CPU_US);
  instance.vcpusFreeUs = freeUs;
  return fromUs - atUs;
}
