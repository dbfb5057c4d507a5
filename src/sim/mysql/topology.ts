import type { ActorId } from '../engine/effect.ts';

/** The two Availability Zones of the mirrored pair. */
export type Zone = 'A' | 'B';
export const ZONES: readonly Zone[] = ['A', 'B'];

/** The database instances. A starts as the active instance and B as the standby. */
export const INSTANCE_IDS = { A: 'mysqlA', B: 'mysqlB' } as const satisfies Record<Zone, ActorId>;

/** Each instance's block volume. `MIRROR_IDS` holds each volume's mirror in the same zone. */
export const VOLUME_IDS = { A: 'ebsA', B: 'ebsB' } as const satisfies Record<Zone, ActorId>;
export const MIRROR_IDS = { A: 'mirrorA', B: 'mirrorB' } as const satisfies Record<Zone, ActorId>;

/** The read replica in zone C, with its volume and that volume's mirror. */
export const REPLICA_IDS = { instance: 'mysqlC', volume: 'ebsC', mirror: 'mirrorC' } as const;
export const REPLICA_ACTORS: readonly ActorId[] = Object.values(REPLICA_IDS);
export const REPLICA_DISKS: readonly ActorId[] = [REPLICA_IDS.volume, REPLICA_IDS.mirror];
export const isReplicaActor = (id: ActorId): boolean => REPLICA_ACTORS.includes(id);

export const LOAD_GENERATOR_ID: ActorId = 'load';

type ActorRole = 'instance' | 'volume' | 'client';

/** An actor's zone and role, which determine its latencies and the faults that affect it. */
export interface ActorLocation {
  /** Null for a client or a part of the replica, which take no part in a failover. */
  readonly zone: Zone | null;
  readonly role: ActorRole;
}

export function locateActor(id: ActorId): ActorLocation {
  for (const zone of ZONES) {
    if (id === INSTANCE_IDS[zone]) return { zone, role: 'instance' };
    if (id === VOLUME_IDS[zone] || id === MIRROR_IDS[zone]) return { zone, role: 'volume' };
  }
  if (id === REPLICA_IDS.instance) return { zone: null, role: 'instance' };
  return { zone: null, role: isReplicaActor(id) ? 'volume' : 'client' };
}

export const actorsInZone = (zone: Zone | 'C'): readonly ActorId[] =>
  zone === 'C' ? REPLICA_ACTORS : [INSTANCE_IDS[zone], VOLUME_IDS[zone], MIRROR_IDS[zone]];

export const peerInstanceOf = (id: ActorId): ActorId =>
  id === INSTANCE_IDS.A ? INSTANCE_IDS.B : INSTANCE_IDS.A;
