import { ENGINE_VERSION, engineHasRule } from './engine-version.ts';

/** The capacity of an instance class (AWS documentation: DB instance classes). */
export interface InstanceCapacity {
  readonly vcpus: number;
  readonly memoryGiB: number;
}

/**
 * Matches an instance class such as `r6g.2xlarge`. It is strict because sizes are stored in links,
 * which must not be able to carry an identifier.
 */
export const INSTANCE_SIZE_PATTERN = /^([a-z])\d[a-z]{0,4}\.(small|medium|large|(\d{0,2})xlarge)$/;

const LEGACY_MAX_VCPUS = 128;
const R3_R4_GIB_PER_VCPU = 7.625;
const DEFAULT_GIB_PER_VCPU = 8;
const GIB_PER_VCPU: Readonly<Record<string, number>> = { x: 16, m: 4, t: 4, c: 2 };
/** The sizes below `large` have as many vCPUs as `large`, but less memory. */
const MEMORY_SHARE: Readonly<Record<string, number>> = { small: 1 / 4, medium: 1 / 2 };

/** Returns the capacity of an instance class. Throws unless it matches `INSTANCE_SIZE_PATTERN`. */
export function capacityOfSize(size: string, engine = ENGINE_VERSION): InstanceCapacity {
  const match = INSTANCE_SIZE_PATTERN.exec(size);
  if (match === null) throw new Error(`"${size}" is not an instance class`);
  const [, family = '', name = '', multiple] = match;
  const vcpus = multiple === undefined ? 2 : 4 * (Number(multiple) || 1);
  const isExact = engineHasRule(engine, 'instance sizes are exact');
  const maxVcpus = isExact ? vcpus : LEGACY_MAX_VCPUS;
  const gibPerVcpu =
    isExact && /^r[34]\./.test(size)
      ? R3_R4_GIB_PER_VCPU
      : (GIB_PER_VCPU[family] ?? DEFAULT_GIB_PER_VCPU);
  return {
    vcpus: size === 't2.small' ? 1 : Math.min(vcpus, maxVcpus),
    memoryGiB: vcpus * gibPerVcpu * (MEMORY_SHARE[name] ?? 1),
  };
}
