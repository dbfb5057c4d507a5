import type { Statement } from '../../database/statements/statement.ts';
import type { Micros } from '../../engine/time.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';

/** So long a statement keeps a vCPU: 32 of them did 600,000 reads or 121,000 writes a second (SIGMOD'17 §6.1.1). */
const READ_CPU_US = 53;
const WRITE_CPU_US = 264;

/** An instance, as far as its processors go. */
interface VcpuPool {
  readonly settings: InstanceSettings;
  vcpusFreeUs: readonly Micros[];
}

/**
 * Gives a statement the vCPU that is free first, and says how long it has to wait for it. Its work takes effect when
 * its turn begins (protocol choice): processors limit how much is done, and delay nobody while one is free.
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
