import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { AZS, initialHostOf, SLOTS, type Slot } from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { SeededRng } from '../dice.ts';
import * as f from '../faults.ts';
import type { Profile } from './profile.ts';

export type TimedActs = readonly { readonly atPermille: number; readonly act: Act }[];

/** Hosts that carry some places of one group: what a quorum depends on. */
function hostsOfSlots(
  rng: SeededRng,
  cluster: ClusterConfig,
  slots: readonly Slot[],
): readonly ActorId[] {
  const group = rng.below(cluster.groups);
  return slots.map((slot) => initialHostOf(cluster.hostsPerZone, group, slot));
}

export const allAt = (atPermille: number, acts: readonly Act[]): TimedActs =>
  acts.map((act) => ({ atPermille, act }));

export const crashes = (targets: readonly ActorId[]): readonly Act[] =>
  targets.map((target) => ({ op: 'crash', target }));

/** A whole zone goes, and perhaps some copies more. */
export function zoneAnd(more: number): NonNullable<Profile['always']> {
  return (rng, cluster) => {
    const az = rng.pick(AZS) ?? 'C';
    const others = f.hostsOf(cluster).filter((host) => !host.startsWith(az));
    const atPermille = rng.between(200, 600);
    return allAt(atPermille, [{ op: 'crash-zone', az }, ...crashes(rng.some(others, more))]);
  };
}

/** So many places of one group go at once. */
export function slotsDown(
  count: number,
  op: 'crash' | 'lose' | 'isolate',
): NonNullable<Profile['always']> {
  return (rng, cluster) => {
    const targets = hostsOfSlots(rng, cluster, rng.some(SLOTS, count));
    const atPermille = op === 'lose' ? rng.between(500, 800) : rng.between(200, 600);
    return allAt(
      atPermille,
      targets.map((target): Act => (op === 'isolate' ? { op, target, on: true } : { op, target })),
    );
  };
}

export const NONE = (): object => ({});
