import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { AZS, initialHostOf, SLOTS } from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { PermilleTimedActs } from './profile.ts';

type Script = (rng: SeededRng, cluster: ClusterConfig) => PermilleTimedActs;

export const actsAtPermille = (atPermille: number, acts: readonly Act[]): PermilleTimedActs =>
  acts.map((act) => ({ atPermille, act }));

export const crashActs = (targets: readonly ActorId[]): readonly Act[] =>
  targets.map((target) => ({ op: 'crash', target }));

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
    const slots = rng.sample(SLOTS, count);
    const group = rng.below(cluster.groups);
    const targets = slots.map((slot) => initialHostOf(cluster, group, slot));
    const atPermille = op === 'lose' ? rng.between(500, 800) : rng.between(200, 600);
    return actsAtPermille(
      atPermille,
      targets.map((target): Act => (op === 'isolate' ? { op, target, on: true } : { op, target })),
    );
  };
}
