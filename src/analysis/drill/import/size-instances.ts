/** Chooses the simulated size of each instance. */
import {
  capacityOfSize,
  INSTANCE_SIZE_PATTERN,
} from '../../../sim/aurora/settings/instance-size.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { formatList } from '../../../text/format.ts';
import { GIB_PER_ACU } from '../capacity.ts';
import { type InstanceNamer, instanceIdAt, type ServerlessInstances } from '../cluster.ts';
import type { InstanceEntry } from './entries.ts';
import type { JoinedCluster } from './join-entries.ts';

interface Sizing {
  readonly sizes: readonly string[];
  readonly assumedIds: readonly ActorId[];
  readonly serverless: ServerlessInstances;
  readonly assumptions: readonly string[];
}

const SERVERLESS_CLASS = 'db.serverless';
const DEFAULT_SIZE = 'r6g.large';
const SERVERLESS_SIZES = ['', 'x', '2x', '4x', '8x', '12x', '16x'].map((n) => `r6g.${n}large`);

/** Returns the size of a provisioned instance, or null if its class is missing or unknown. */
export function provisionedSizeOf({ instanceClass }: InstanceEntry): string | null {
  const size = instanceClass?.toLowerCase().replace(/^db\./, '') ?? '';
  return INSTANCE_SIZE_PATTERN.test(size) ? size : null;
}

export const hasUnknownClass = (instance: InstanceEntry): boolean =>
  ![null, SERVERLESS_CLASS].includes(instance.instanceClass) &&
  provisionedSizeOf(instance) === null;

/** Returns the smallest size with the memory of `acus`, or else the largest (protocol choice). */
const sizeForAcus = (acus: number): string =>
  SERVERLESS_SIZES.reduce((size, larger) =>
    capacityOfSize(size).memoryGiB >= acus * GIB_PER_ACU ? size : larger,
  );

/** Sizes `instances`, of which the first is the writer. */
export function sizeInstances(
  instances: readonly InstanceEntry[],
  { minAcus, maxAcus }: JoinedCluster,
  nameOf: InstanceNamer,
): Sizing {
  const known = instances.map(provisionedSizeOf);
  const fallback = known.find((size) => size !== null) ?? DEFAULT_SIZE;
  const serverlessSize = maxAcus === null ? fallback : sizeForAcus(maxAcus);
  const isServerless = instances.map(({ instanceClass }) => instanceClass === SERVERLESS_CLASS);
  const idsWhere = (test: (index: number) => boolean | undefined) =>
    instances.flatMap((_, index) => (test(index) ? [instanceIdAt(index)] : []));
  const serverless = idsWhere((index) => isServerless[index]);
  const unknown = idsWhere((index) => known[index] === null && !isServerless[index]);
  const assumption = `The input has no known instance class for ${formatList(unknown.map(nameOf), 'disjunction')}. The drills assume ${fallback}, and no finding compares that size.`;
  return {
    sizes: known.map((size, index) => size ?? (isServerless[index] ? serverlessSize : fallback)),
    assumedIds: idsWhere((index) => known[index] === null),
    serverless:
      serverless.length > 0
        ? { ids: serverless, minAcus: minAcus ?? 0, maxAcus }
        : { ids: [], minAcus: 0, maxAcus: null },
    assumptions: unknown.length > 0 ? [assumption] : [],
  };
}
