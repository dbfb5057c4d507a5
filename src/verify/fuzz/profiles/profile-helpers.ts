import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { AZS, initialHostOf, SLOTS, type Slot } from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { PermilleTimedActs } from './profile.ts';

type Script = (rng: SeededRng, cluster: ClusterConfig) => PermilleTimedActs;

/** Returns the storage nodes that initially hold the given slots of a random protection group. */
function hostsOfSlots(
  rng: SeededRng,
  cluster: ClusterConfig,
  slots: readonly Slot[],
): readonly ActorId[] {
  const group = rng.below(cluster.groups);
  return slots.map((slot) => initialHostOf(cluster, group, slot));
}

export const actsAtPermille = (atPermille: number, acts: readonly Act[]): PermilleTimedActs =>
  acts.map((act) => ({ atPermille, act }));

export const crashActs = (targets: readonly ActorId[]): readonly Act[] =>
  targets.map((target) => ({ op: 'crash', target }));

/** Returns a script that crashes one zone plus `extraHosts` storage nodes in other zones. */
export function crashZonePlusHosts(extraHosts: number): Script {
  return (rng, cluster) => {
    const az = rng.pick(AZS) ?? 'C';
    const others = f.storageHostIds(cluster).filter((host) => !host.startsWith(az));
    const atPermille = rng.between(200, 600);
    return actsAtPermille(atPermille, [
      { op: 'crash-zone', az },
      ...crashActs(rng.sample(others, extraHosts)),
    ]);
  };
}

/**
 * Returns a script that simultaneously fails the storage nodes of `count` segments in one
 * protection group.
 */
export function failSegmentHosts(count: number, op: 'crash' | 'lose' | 'isolate'): Script {
  return (rng, cluster) => {
    const targets = hostsOfSlots(rng, cluster, rng.sample(SLOTS, count));
    const atPermille = op === 'lose' ? rng.between(500, 800) : rng.between(200, 600);
    return actsAtPermille(
      atPermille,
      targets.map((target): Act => (op === 'isolate' ? { op, target, on: true } : { op, target })),
    );
  };
}

export const NO_OVERRIDES = (): object => ({});
