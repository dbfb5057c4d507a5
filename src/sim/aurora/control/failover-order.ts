import type { ActorId } from '../../engine/effect.ts';
import { isReplicaId } from '../volume/topology.ts';

/** W counts as 1, like the first of W2, W3 and so on. */
const instanceNumber = (id: ActorId): number => Number(id.slice(1) || 1);

/**
 * The order in which a failover considers instances: replicas by number, then former writers by number. There are no
 * promotion tiers. The control plane decides by this order, and the view passes it on for captions to predict by.
 */
export const sortByFailoverPriority = (candidates: readonly ActorId[]): readonly ActorId[] =>
  candidates.toSorted(
    (a, b) =>
      Number(isReplicaId(b)) - Number(isReplicaId(a)) || instanceNumber(a) - instanceNumber(b),
  );
