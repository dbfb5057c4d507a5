/** Chooses the instance classes that a bill prices, and holds their published prices. */
import { capacityOfSize } from '../../sim/aurora/settings/instance-size.ts';
import { formatNumber } from '../../text/format.ts';

/** On-demand dollars per hour with Aurora Standard, from the page that `prices.ts` links to. */
// biome-ignore format: one family per paragraph
const HOURLY_PRICES: Readonly<Record<string, number>> = {
  't3.medium': 0.082, 't3.large': 0.164, 't4g.medium': 0.073, 't4g.large': 0.146,

  'r5.large': 0.29, 'r5.xlarge': 0.58, 'r5.2xlarge': 1.16, 'r5.4xlarge': 2.32, 'r5.8xlarge': 4.64,
  'r5.12xlarge': 6.96, 'r5.16xlarge': 9.28, 'r5.24xlarge': 13.92,

  'r6g.large': 0.26, 'r6g.xlarge': 0.519, 'r6g.2xlarge': 1.038, 'r6g.4xlarge': 2.076,
  'r6g.8xlarge': 4.152, 'r6g.12xlarge': 6.228, 'r6g.16xlarge': 8.304,

  'r7g.large': 0.276, 'r7g.xlarge': 0.553, 'r7g.2xlarge': 1.106, 'r7g.4xlarge': 2.211,
  'r7g.8xlarge': 4.422, 'r7g.12xlarge': 6.633, 'r7g.16xlarge': 8.844,

  'r8g.large': 0.276, 'r8g.xlarge': 0.552, 'r8g.2xlarge': 1.104, 'r8g.4xlarge': 2.208,
  'r8g.8xlarge': 4.416, 'r8g.12xlarge': 6.624, 'r8g.16xlarge': 8.832, 'r8g.24xlarge': 13.248,
  'r8g.48xlarge': 26.496,
};

/** The price per vCPU of db.r6g.large, which stands in for a class that the table lacks. */
const HOURLY_PRICE_PER_VCPU = 0.13;

/** A class is sized for at most this average CPU use, to leave room for peaks. This is an assumption. */
const TARGET_CPU_PERCENT = 70;

const LARGEST_SIZE = 'r8g.48xlarge';

/** The classes that a load can get, smallest first. The r6g family ends at 64 vCPUs. */
const SIZES = [
  ...Object.keys(HOURLY_PRICES).filter((size) => size.startsWith('r6g.')),
  'r8g.24xlarge',
  LARGEST_SIZE,
];

export interface BilledInstances {
  /** The class of each instance, such as `db.r6g.large`. */
  readonly classes: readonly string[];
  /** The mean of their published prices, in dollars per instance-hour. */
  readonly publishedPrice: number;
  /** The vCPUs that the busiest instance uses on average, or null if a deployment sets the classes. */
  readonly vcpusNeeded: number | null;
  /** Says that no class can carry the load, or that a class has no published price. */
  readonly warning: string | null;
}

const vcpusOf = (size: string): number => capacityOfSize(size).vcpus;

const hourlyPrice = (size: string): number =>
  HOURLY_PRICES[size] ?? vcpusOf(size) * HOURLY_PRICE_PER_VCPU;

/**
 * Keeps the classes of a deployment. Otherwise every instance gets the smallest class that has
 * `vcpusNeeded` and headroom, because any replica may have to take over the writer's load.
 */
export function chooseInstances(
  instances: readonly { readonly size?: string }[],
  vcpusNeeded: number,
): BilledInstances {
  const minVcpus = Math.ceil((vcpusNeeded * 100) / TARGET_CPU_PERCENT);
  const smallest = SIZES.find((size) => vcpusOf(size) >= minVcpus);
  const sizes = instances.map(({ size }) => size ?? smallest ?? LARGEST_SIZE);
  const isDeployed = instances.some(({ size }) => size !== undefined);
  const total = sizes.reduce((sum, size) => sum + hourlyPrice(size), 0);
  return {
    classes: sizes.map((size) => `db.${size}`),
    // Rounding removes the error of the sum, which the price's field would show.
    publishedPrice: Number((total / Math.max(1, sizes.length)).toFixed(6)),
    vcpusNeeded: isDeployed ? null : vcpusNeeded,
    warning: isDeployed || smallest ? unpricedWarning(sizes) : overloadWarning(minVcpus),
  };
}

const overloadWarning = (minVcpus: number): string =>
  `No instance class can carry this load at ${TARGET_CPU_PERCENT}% CPU: it needs ${formatNumber(minVcpus)} vCPUs, and db.${LARGEST_SIZE} has ${vcpusOf(LARGEST_SIZE)}.`;

function unpricedWarning(sizes: readonly string[]): string | null {
  const unpriced = [...new Set(sizes)].filter((size) => !(size in HOURLY_PRICES));
  if (unpriced.length === 0) return null;
  return `Redoscope has no published price for db.${unpriced.join(' or db.')}, and assumes $${HOURLY_PRICE_PER_VCPU} per vCPU-hour, as for db.r6g.large.`;
}

/** Explains the choice of the instance class. `vcpusNeeded` is null if a deployment sets it. */
export function describeSizing(vcpusNeeded: number | null): string {
  if (vcpusNeeded === null) return 'The instance classes are those of the scenario’s deployment.';
  // Rounding down would show 1.4 vCPUs for a load that is above 70% of two.
  const vcpus = (Math.ceil(vcpusNeeded * 10) / 10).toFixed(1);
  return `The busiest instance uses ${vcpus} vCPUs on average. Redoscope assumes the smallest class that keeps it at or below ${TARGET_CPU_PERCENT}% CPU.`;
}

/** Lists the instances by class: `2 × db.r6g.xlarge, 1 × db.r6g.large`. */
export const formatInstanceClasses = ({ classes }: BilledInstances): string =>
  [...new Set(classes)]
    .map((name) => `${classes.filter((each) => each === name).length}\u00a0×\u00a0${name}`)
    .join(', ');
