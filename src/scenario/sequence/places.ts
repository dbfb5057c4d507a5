import {
  AZS,
  type Az,
  CLUSTER_ENDPOINT,
  CONTROL_PLANE_ID,
  hostOfSegment,
  isInstanceId,
  isReplicaId,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  type SegmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** More than these do not fit side by side. */
export const MAX_PARTICIPANTS = 14;

/** All clients as one, where there are too many. */
const CLIENTS = 'clients';

const SERVICES: readonly string[] = [
  CONTROL_PLANE_ID,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  CLUSTER_ENDPOINT,
];
const isHost = (id: string): boolean => /^[ABC]\d+$/.test(id);
export const isClient = (id: string): boolean =>
  !isHost(id) && !isInstanceId(id) && !SERVICES.includes(id);

/** The machine that an actor runs on, which is what has a lifeline: segments share their host's. */
export const nodeOfActor = (hostsPerZone: number, id: ActorId): string =>
  id.includes('/') ? hostOfSegment(hostsPerZone, id as SegmentId) : id;

/** Who gets a lifeline, and under which name. */
export interface Lifelines {
  /** The lifeline that a place is drawn on; null when there was no room for it. */
  nameOf(place: string): string | null;
  readonly names: readonly string[];
  readonly leftOut: readonly string[];
  /** Clients drawn as one; empty when each has its own. */
  readonly merged: readonly string[];
}

/** Gives lifelines to the places used: if they are too many, clients share one and replicas go first. */
export function castOf(used: readonly string[]): Lifelines {
  const places = [...new Set(used)];
  const clients = places.filter(isClient);
  const merged = places.length > MAX_PARTICIPANTS && clients.length > 1 ? clients : [];
  const drawnAsOne = new Set(merged);
  const renamed = (place: string): string => (drawnAsOne.has(place) ? CLIENTS : place);
  const ranked = [...new Set(places.map(renamed))].toSorted((a, b) => rankOf(a) - rankOf(b));
  const names = ranked.slice(0, MAX_PARTICIPANTS);
  return {
    nameOf: (place) => (names.includes(renamed(place)) ? renamed(place) : null),
    names,
    leftOut: ranked.slice(MAX_PARTICIPANTS),
    merged,
  };
}

function rankOf(place: string): number {
  if (isInstanceId(place)) return isReplicaId(place) ? 3 : 0;
  if (isHost(place)) return 1;
  return isClient(place) ? 2 : 4;
}

/** The declarations: clients, a box for each zone, services. */
export function declared(names: readonly string[]): readonly string[] {
  const line = (name: string): string => `participant ${name}`;
  const boxes = AZS.flatMap((az) => {
    const inside = names.filter((name) => zoneOfNode(name) === az).toSorted(compareNodeNames);
    if (inside.length === 0) return [];
    // The first word would be taken for a colour.
    return [`box transparent Availability Zone ${az}`, ...inside.map(line), 'end'];
  });
  const outside = names.filter((name) => zoneOfNode(name) === null).toSorted(compareNodeNames);
  return [
    ...outside.filter(isClient).map(line),
    ...boxes,
    ...outside.filter((name) => !isClient(name)).map(line),
  ];
}

export function zoneOfNode(place: string): Az | null {
  if (isHost(place)) return zoneOfHost(place);
  return isInstanceId(place) ? zoneOfInstance(place) : null;
}

/** Instances before hosts, and 2 before 10. */
export function compareNodeNames(a: string, b: string): number {
  const number = (name: string): number => Number(/\d+$/.exec(name)?.[0] ?? 0);
  return Number(isHost(a)) - Number(isHost(b)) || rankOf(a) - rankOf(b) || number(a) - number(b);
}
