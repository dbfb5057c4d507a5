/**
 * The volume model. A volume is a sequence of protection groups, each stored as six segments in
 * three AZs (SIGMOD'17 §2). This folder holds its data types and pure functions, but no actors.
 *
 * This file names and places zones, hosts, instances and segments, and `record.ts` defines the redo
 * record. `quorum.ts` evaluates quorum expressions, which `membership.ts` derives from a group's
 * members (SIGMOD'18 §4). `points.ts` advances the PGCL, VCL and VDL as acks arrive,
 * `recovery-points.ts` recomputes them after a crash, and `epochs.ts` defines the epochs used for
 * fencing (SIGMOD'18 §2.3, §2.4).
 */

import { memoize } from '../../../base/memoize.ts';
import type { DeploymentConfig } from '../settings/deployment.ts';
import { type EngineVersion, engineHasRule } from '../settings/engine-version.ts';
import { initialHostIndex, type SegmentPlacement } from './placement.ts';
import type { GroupId } from './record.ts';

/** The location of an actor, which determines its network latency and the faults that affect it. */
export interface ActorLocation {
  readonly host: HostId;
  readonly zone: string;
  readonly role: 'segment' | 'storage node' | 'instance' | 'client' | 'service';
}

export type Az = 'A' | 'B' | 'C';
export const AZS: readonly Az[] = ['A', 'B', 'C'];

/**
 * One of the six positions in a quorum: a and b are in AZ A, c and d in AZ B, and e and f in AZ C.
 */
export type Slot = 'a' | 'b' | 'c' | 'd' | 'e' | 'f';
export const SLOTS: readonly Slot[] = ['a', 'b', 'c', 'd', 'e', 'f'];

export const azOfSlot = (slot: Slot): Az => AZS[SLOTS.indexOf(slot) >> 1] ?? 'A';

/**
 * A segment's actor ID, in the form `group/member`. A group's initial members use their slot
 * letter, as in `0/c`. Later members continue with g, h, … and include their host, as in `0/g@B4`.
 * IDs are never reused, so an ID always identifies one segment and its host.
 */
export type SegmentId = `${number}/${string}`;

export const segmentId = (group: GroupId, slot: Slot): SegmentId => `${group}/${slot}`;

/**
 * A host's name. Storage hosts are named by zone and number (A1…A4), and instances are W and
 * R1…R15.
 */
export type HostId = string;

/**
 * The actor that generates the application workload. It also receives the replies to requests that
 * it sends without a connection.
 */
export const LOAD_GENERATOR_ID = 'load';
export const DNS_ID = 'dns';

export const INITIAL_WRITER_ID = 'W';
/** The endpoint that resolves to the current writer. */
export const CLUSTER_ENDPOINT = 'cluster';
/** The control plane, which manages metadata, health checks and repair. */
export const CONTROL_PLANE_ID = 'control';
/** The object store that holds the backup. */
export const OBJECT_STORE_ID = 'S3';
/** The instance that serves a volume restored from the backup. */
export const RESTORED_INSTANCE_ID = 'restored';
/** Returns the ID for a new instance that replaces the writer: W2, W3, and so on. */
export const nextWriterId = (instances: readonly string[]): string =>
  `${INITIAL_WRITER_ID}${instances.filter((id) => /^W\d*$/.test(id)).length + 1}`;

export const isInstanceId = (id: string): boolean => /^[WR]\d*$/.test(id);

/** Orders instances by number, so that W precedes R1, and R2 precedes R10. */
export const compareInstanceIds = (a: string, b: string): number =>
  Number(a.slice(1)) - Number(b.slice(1)) || (a < b ? -1 : 1);

/** Returns the ID of the replica with a zero-based index: R1, R2, and so on. */
export const replicaId = (index: number): string => `R${index + 1}`;

/** A cluster has at most this many replicas (AWS documentation: Replication). */
export const MAX_REPLICAS = 15;

export const REPLICA_IDS: readonly string[] = Array.from({ length: MAX_REPLICAS }, (_, i) =>
  replicaId(i),
);

/**
 * Returns the first unused replica ID for a zone in a cluster without a deployment, or null if the
 * zone already has five replicas.
 */
export const nextReplicaId = (instances: readonly string[], az: Az): string | null =>
  REPLICA_IDS.find((id) => zoneOfInstance(id, {}) === az && !instances.includes(id)) ?? null;

/** True if the instance was created as a replica, even if it has since been promoted. */
export const isReplicaId = (id: string): boolean => id.startsWith('R');

/** The settings that place instances in zones. The engine version defaults to the current one. */
export interface InstancePlacement {
  readonly engine?: EngineVersion;
  readonly deployment?: DeploymentConfig | undefined;
}

/** False if every writer that a failover creates is in zone A. */
export const recreatesInOwnZone = ({ engine, deployment }: InstancePlacement): boolean =>
  deployment !== undefined ||
  engine === undefined ||
  engineHasRule(engine, 'a writer is recreated in its own zone');

/**
 * Returns an instance's zone, which its ID determines for the whole run. A replica that the
 * deployment does not list rotates through B, C and A. W2, W3, … rotate from the zone of W, so that
 * a writer can be recreated in any zone.
 */
export function zoneOfInstance(id: string, placement: InstancePlacement): Az {
  const number = Number(id.slice(1));
  const placed = placement.deployment?.instances;
  if (isReplicaId(id)) return placed?.[number]?.az ?? AZS[number % AZS.length] ?? 'A';
  const turns = recreatesInOwnZone(placement) ? Math.max(number - 2, 0) : 0;
  return AZS[(AZS.indexOf(placed?.[0]?.az ?? 'A') + turns) % AZS.length] ?? 'A';
}

interface ParsedSegmentId {
  readonly group: GroupId;
  /** The member letter, as in the papers: a to f for the initial segments, then g, h, and so on. */
  readonly member: string;
  /** The host of a segment that was added later, or null for an initial segment. */
  readonly host: HostId | null;
}

export function parseSegmentId(id: SegmentId): ParsedSegmentId {
  const slash = id.indexOf('/');
  const at = id.indexOf('@');
  return {
    group: Number(id.slice(0, slash)),
    member: id.slice(slash + 1, at < 0 ? id.length : at),
    host: at < 0 ? null : id.slice(at + 1),
  };
}

/** Returns the IDs of all storage hosts, given the number per zone: A1, A2, … C4. */
export const hostIds = (perZone: number): readonly HostId[] =>
  AZS.flatMap((az) => Array.from({ length: perZone }, (_, i) => `${az}${i + 1}`));

/** Finding a scattered host takes a shuffle, and a repair looks up the same hosts many times. */
const hostCacheOf = memoize(({ hostsPerZone }: SegmentPlacement) => ({
  ids: hostIds(hostsPerZone),
  byGroup: [] as (readonly HostId[])[],
}));

export function initialHostOf(placement: SegmentPlacement, group: GroupId, slot: Slot): HostId {
  const { ids, byGroup } = hostCacheOf(placement);
  byGroup[group] ??= SLOTS.map(
    (_, i) => ids[(i >> 1) * placement.hostsPerZone + initialHostIndex(placement, group, i)] ?? '',
  );
  return byGroup[group][SLOTS.indexOf(slot)] ?? '';
}

/** Returns the host of an initial or replacement segment, derived from its ID. */
export function hostOfSegment(placement: SegmentPlacement, id: SegmentId): HostId {
  const { group, member, host } = parseSegmentId(id);
  return host ?? initialHostOf(placement, group, SLOTS.find((slot) => slot === member) ?? 'a');
}

export const zoneOfHost = (host: HostId): Az => AZS.find((az) => az === host[0]) ?? 'A';
