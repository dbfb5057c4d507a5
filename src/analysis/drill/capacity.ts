/** Decides whether a failover keeps the writer's capacity, as far as the input allows. */
import { compareForPromotion } from '../../sim/aurora/control/failover-order.ts';
import type { InstanceSpec } from '../../sim/aurora/settings/deployment.ts';
import { capacityOfSize } from '../../sim/aurora/settings/instance-size.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { type ImportedCluster, instanceIdAt, nameById, type Topology } from './cluster.ts';

export interface Instance extends InstanceSpec {
  readonly index: number;
  readonly id: ActorId;
}

/** Why a reader cannot be compared with the writer. */
export type CapacityGap = 'class' | 'family' | 'acu-range' | 'reader-load' | 'writer-load' | 'rank';

/** A reader is at least as large as the writer if it has neither field. */
interface Comparison {
  /** What the reader lacks, as a phrase that can follow "with". */
  readonly shortfall?: string;
  readonly gap?: CapacityGap;
}

/** An Aurora capacity unit is about 2 GiB (AWS documentation: How Aurora Serverless v2 works). */
export const GIB_PER_ACU = 2;
/** Serverless v2 readers up to this tier scale with the writer (same page). */
export const LAST_SCALING_TIER = 1;
/** The families for which `capacityOfSize` matches AWS's hardware specifications for Aurora. */
const DOCUMENTED_FAMILY = /^(r[345]|r6[gi]d?|r7[gi]|r8gd?|x2g|t[23]|t4g)\./;

export const listInstances = (topology: Topology): readonly Instance[] =>
  topology.map((spec, index) => ({ ...spec, index, id: instanceIdAt(index) }));

export const readersInPromotionOrder = (topology: Topology, lostZone?: Az): readonly Instance[] =>
  listInstances(topology)
    .slice(1)
    .filter(({ az }) => az !== lostZone)
    .sort(compareForPromotion);

function compareSizes(reader: string, writer: string): Comparison {
  const isSameFamily = reader.split('.')[0] === writer.split('.')[0];
  if (!isSameFamily && ![reader, writer].every((size) => DOCUMENTED_FAMILY.test(size)))
    return { gap: 'family' };
  const [has, needs] = [capacityOfSize(reader), capacityOfSize(writer)];
  if (has.vcpus < needs.vcpus)
    return {
      shortfall: `${formatCount(has.vcpus, 'vCPU')} instead of the writer's ${needs.vcpus}`,
    };
  return has.memoryGiB < needs.memoryGiB
    ? { shortfall: `${has.memoryGiB} GiB of memory instead of the writer's ${needs.memoryGiB}` }
    : {};
}

function compareServerlessReader(
  tier: number,
  writerGiB: number,
  minGiB: number,
  maxGiB: number,
): Comparison {
  if (maxGiB < writerGiB)
    return {
      shortfall: `at most ${maxGiB} GiB of memory (the Serverless v2 maximum) instead of the writer's ${writerGiB}`,
    };
  return tier <= LAST_SCALING_TIER || minGiB >= writerGiB ? {} : { gap: 'reader-load' };
}

function compareWithServerlessWriter(
  readerGiB: number,
  minGiB: number,
  maxGiB: number,
): Comparison {
  if (readerGiB < minGiB)
    return { shortfall: `${readerGiB} GiB of memory instead of the writer's minimum of ${minGiB}` };
  return readerGiB >= maxGiB ? {} : { gap: 'writer-load' };
}

export function compareWithWriter(
  { assumed, serverless }: ImportedCluster,
  reader: Instance,
  writer: Instance,
): Comparison {
  const provisioned = [reader, writer].filter(({ id }) => !serverless.ids.includes(id));
  if (provisioned.some(({ id }) => assumed.sizes.includes(id))) return { gap: 'class' };
  if (provisioned.length === 2) return compareSizes(reader.size, writer.size);
  const [fixed] = provisioned;
  if (!fixed && reader.tier <= LAST_SCALING_TIER) return {};
  if (fixed && !DOCUMENTED_FAMILY.test(fixed.size)) return { gap: 'family' };
  if (serverless.maxAcus === null) return { gap: 'acu-range' };
  const [minGiB, maxGiB] = [serverless.minAcus * GIB_PER_ACU, serverless.maxAcus * GIB_PER_ACU];
  const memoryGiB = fixed ? capacityOfSize(fixed.size).memoryGiB : maxGiB;
  return fixed === reader
    ? compareWithServerlessWriter(memoryGiB, minGiB, maxGiB)
    : compareServerlessReader(reader.tier, memoryGiB, minGiB, maxGiB);
}

/**
 * Compares the writer with each reader that AWS may promote. AWS takes the "largest" of the lowest
 * tier without defining the word, so a reader is ruled out only if it is smaller by either measure.
 */
export function compareCandidates(
  cluster: ImportedCluster,
  writer: Instance,
  lostZone?: Az,
): readonly (Instance & Comparison)[] {
  const readers = readersInPromotionOrder(cluster.topology, lostZone);
  const firstTier = readers.filter(({ tier }) => tier === readers[0]?.tier);
  const outranks = (a: Instance, b: Instance) =>
    [a, b].every(({ id }) => !cluster.assumed.sizes.includes(id)) &&
    compareSizes(b.size, a.size).shortfall !== undefined &&
    compareSizes(a.size, b.size).shortfall === undefined;
  return firstTier
    .filter((reader) => !firstTier.some((other) => outranks(other, reader)))
    .map((reader) => ({ ...reader, ...compareWithWriter(cluster, reader, writer) }));
}

/** Returns the assumption that the drills make about Serverless v2 instances, if there are any. */
export function describeServerless(
  { topology, serverless: { ids, maxAcus } }: Pick<ImportedCluster, 'topology' | 'serverless'>,
  nameOf = nameById,
): readonly string[] {
  const first = listInstances(topology).find(({ id }) => ids.includes(id));
  if (first === undefined) return [];
  const basis = maxAcus === null ? '' : `, based on the maximum of ${maxAcus} ACUs`;
  return [
    `Serverless v2 does not scale in the drills: they give ${formatList(ids.map(nameOf))} the fixed size ${first.size}${basis}. The checks use the capacity range instead.`,
  ];
}
