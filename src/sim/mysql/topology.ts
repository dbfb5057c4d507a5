import type { ActorId } from '../engine/effect.ts';

/** The two Availability Zones of the mirrored pair. */
export type Zone = 'A' | 'B';
export const ZONES: readonly Zone[] = ['A', 'B'];

/** The database instances: the first is active at the start, the other stands by. */
export const INSTANCE_IDS = { A: 'mysqlA', B: 'mysqlB' } as const satisfies Record<Zone, ActorId>;

/** Each instance's block volume, and the volume's own mirror in the same zone. */
export const VOLUME_IDS = { A: 'ebsA', B: 'ebsB' } as const satisfies Record<Zone, ActorId>;
export const MIRROR_IDS = { A: 'mirrorA', B: 'mirrorB' } as const satisfies Record<Zone, ActorId>;

export const LOAD_GENERATOR_ID: ActorId = 'load';

type ActorRole = 'instance' | 'volume' | 'client';

/** Where an actor lives and what it is: what latency and faults depend on. */
export interface ActorLocation {
  readonly zone: Zone | null;
  readonly role: ActorRole;
}

/** The place of an actor, by its name alone. */
export function locateActor(id: ActorId): ActorLocation {
  for (const zone of ZONES) {
    if (id === INSTANCE_IDS[zone]) return { zone, role: 'instance' };
    if (id === VOLUME_IDS[zone] || id === MIRROR_IDS[zone]) return { zone, role: 'volume' };
  }
  return { zone: null, role: 'client' };
}

/** Everything that stands in one zone. */
export const actorsInZone = (zone: Zone): readonly ActorId[] => [
  INSTANCE_IDS[zone],
  VOLUME_IDS[zone],
  MIRROR_IDS[zone],
];

/** The other instance of the pair. */
export const peerInstanceOf = (id: ActorId): ActorId =>
  id === INSTANCE_IDS.A ? INSTANCE_IDS.B : INSTANCE_IDS.A;
