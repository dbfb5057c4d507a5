import type { ActorId } from '../../engine/effect.ts';
import { deriveRandom, hashText } from '../../engine/random/keyed-random.ts';
import type { InstanceSpec } from '../settings/deployment.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import { capacityOfSize } from '../settings/instance-size.ts';
import { hasMutation } from '../settings/mutations.ts';
import { isReplicaId } from '../volume/topology.ts';
import type { DeployedControl } from './control-state.ts';
import { startDueUs } from './failover/candidates.ts';
import { specOf } from './instance-specs.ts';

/** Returns the numeric suffix of an instance ID. "W" counts as 1, so that it sorts before "W2". */
const instanceNumber = (id: ActorId): number => Number(id.slice(1) || 1);

/**
 * Sorts failover candidates: replicas by number, then former writers by number. A deployment uses
 * promotion tiers instead. The view exposes the same order so that captions can predict the failover target.
 */
export const sortByFailoverPriority = (candidates: readonly ActorId[]): readonly ActorId[] =>
  candidates.toSorted(
    (a, b) =>
      Number(isReplicaId(b)) - Number(isReplicaId(a)) || instanceNumber(a) - instanceNumber(b),
  );

/**
 * Orders instances for promotion: the lowest tier first, then the largest (AWS documentation: High
 * availability). Size is measured by memory, then by vCPUs (protocol choice). Returns 0 if either
 * instance may be promoted.
 */
export function compareForPromotion(
  a: InstanceSpec,
  b: InstanceSpec,
  engine?: EngineVersion,
): number {
  const first = capacityOfSize(a.size, engine);
  const second = capacityOfSize(b.size, engine);
  return a.tier - b.tier || second.memoryGiB - first.memoryGiB || second.vcpus - first.vcpus;
}

/**
 * Returns all instances in the order in which a failover considers them. Instances that have yet to
 * start come last. The seed breaks ties in the same way for the whole run, so that the view can
 * predict the target.
 */
export function promotionOrder(control: DeployedControl, seed: number): readonly ActorId[] {
  if (hasMutation(control.repair.settings.mutations, 'failover-ignores-tiers'))
    return control.instances;
  const tieBreaker = (id: ActorId): number => deriveRandom(seed, hashText(id));
  return control.instances.toSorted(
    (a, b) =>
      startDueUs(control, a) - startDueUs(control, b) ||
      compareForPromotion(specOf(control, a), specOf(control, b), control.repair.settings.engine) ||
      tieBreaker(a) - tieBreaker(b),
  );
}
