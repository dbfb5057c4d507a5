import type { SegmentPlacement } from '../../sim/aurora/volume/placement.ts';
import {
  AZS,
  type Az,
  CLUSTER_ENDPOINT,
  CONTROL_PLANE_ID,
  DNS_ID,
  hostOfSegment,
  type InstancePlacement,
  isInstanceId,
  isReplicaId,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  type SegmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** The maximum number of lifelines that fit side by side. */
export const MAX_PARTICIPANTS = 14;

/** The name of the lifeline that all clients share when there are too many participants. */
const MERGED_CLIENTS = 'clients';

const SERVICES: readonly string[] = [
  CONTROL_PLANE_ID,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  CLUSTER_ENDPOINT,
  DNS_ID,
];
const isHost = (id: string): boolean => /^[ABC]\d+$/.test(id);
export const isClient = (id: string): boolean =>
  !isHost(id) && !isInstanceId(id) && !SERVICES.includes(id);

/**
 * Returns the node that an actor runs on. Lifelines belong to nodes, so a segment maps to its host.
 */
export const nodeOfActor = (placement: SegmentPlacement, id: ActorId): string =>
  id.includes('/') ? hostOfSegment(placement, id as SegmentId) : id;

export interface Lifelines {
  /** Returns the name of a node's lifeline, or null if the node was omitted for lack of space. */
  nameOf(node: string): string | null;
  readonly names: readonly string[];
  readonly omitted: readonly string[];
  /** The clients that share one lifeline. Empty if each client has its own. */
  readonly mergedClients: readonly string[];
}

/**
 * Assigns lifelines to the given nodes. If there are too many, merges the clients into one
 * lifeline, then omits services and replicas first.
 */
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

/**
 * Returns the Mermaid participant declarations: first clients, then a box for each Availability
 * Zone, then services.
 */
export function participantDeclarations(
  names: readonly string[],
  placement: InstancePlacement,
): readonly string[] {
  const line = (name: string): string => `participant ${name}`;
  const boxes = AZS.flatMap((az) => {
    const inside = names
      .filter((name) => zoneOfNode(name, placement) === az)
      .toSorted(compareNodeNames);
    if (inside.length === 0) return [];
    // Without "transparent", Mermaid would try to parse the title's first word as a color.
    return [`box transparent Availability Zone ${az}`, ...inside.map(line), 'end'];
  });
  const outside = names
    .filter((name) => zoneOfNode(name, placement) === null)
    .toSorted(compareNodeNames);
  return [
    ...outside.filter(isClient).map(line),
    ...boxes,
    ...outside.filter((name) => !isClient(name)).map(line),
  ];
}

export function zoneOfNode(node: string, placement: InstancePlacement): Az | null {
  if (isHost(node)) return zoneOfHost(node);
  return isInstanceId(node) ? zoneOfInstance(node, placement) : null;
}

/** Sorts instances before storage hosts, and numeric suffixes by value (2 before 10). */
export function compareNodeNames(a: string, b: string): number {
  const number = (name: string): number => Number(/\d+$/.exec(name)?.[0] ?? 0);
  return Number(isHost(a)) - Number(isHost(b)) || rankOf(a) - rankOf(b) || number(a) - number(b);
}
