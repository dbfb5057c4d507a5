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
const MERGED_CLIENTS = 'clients';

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
  nameOf(node: string): string | null;
  readonly names: readonly string[];
  readonly omitted: readonly string[];
  /** Clients drawn as one; empty when each has its own. */
  readonly mergedClients: readonly string[];
}

/** Gives lifelines to the places used: if they are too many, clients share one and replicas go first. */
export function assignLifelines(used: readonly string[]): Lifelines {
  const nodes = [...new Set(used)];
  const clients = nodes.filter(isClient);
  const mergedClients = nodes.length > MAX_PARTICIPANTS && clients.length > 1 ? clients : [];
  const mergedSet = new Set(mergedClients);
  const lifelineName = (node: string): string => (mergedSet.has(node) ? MERGED_CLIENTS : node);
  const ranked = [...new Set(nodes.map(lifelineName))].toSorted((a, b) => rankOf(a) - rankOf(b));
  const names = ranked.slice(0, MAX_PARTICIPANTS);
  return {
    nameOf: (node) => (names.includes(lifelineName(node)) ? lifelineName(node) : null),
    names,
    omitted: ranked.slice(MAX_PARTICIPANTS),
    mergedClients,
  };
}

function rankOf(node: string): number {
  if (isInstanceId(node)) return isReplicaId(node) ? 3 : 0;
  if (isHost(node)) return 1;
  return isClient(node) ? 2 : 4;
}

/** The declarations: clients, a box for each zone, services. */
export function participantDeclarations(names: readonly string[]): readonly string[] {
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

export function zoneOfNode(node: string): Az | null {
  if (isHost(node)) return zoneOfHost(node);
  return isInstanceId(node) ? zoneOfInstance(node) : null;
}

/** Instances before hosts, and 2 before 10. */
export function compareNodeNames(a: string, b: string): number {
  const number = (name: string): number => Number(/\d+$/.exec(name)?.[0] ?? 0);
  return Number(isHost(a)) - Number(isHost(b)) || rankOf(a) - rankOf(b) || number(a) - number(b);
}
