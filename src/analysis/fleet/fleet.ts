/**
 * A `StorageFleet` describes how a volume's protection groups are placed on storage hosts, and the
 * health of each segment (SIGMOD'17 §2.2). `fleetFromView` builds one from the simulated cluster.
 * `extrapolate-fleet.ts` builds a much larger one with the same placement rule, copying the run's
 * failures and its repair progress from `repair-progress.ts`. `page-owners.ts` determines which
 * table each page of a group belongs to.
 */

import type { ClusterView, GroupView, HostView } from '../../sim/aurora/view/view.ts';
import type { QuorumSlotView } from '../../sim/aurora/volume/control-views.ts';
import type { Az, HostId, Slot } from '../../sim/aurora/volume/topology.ts';
import { SLOTS } from '../../sim/aurora/volume/topology.ts';
import { defineStatusTable } from '../../status/components/component-status.ts';
import { isNodeEmpty, nodeStatusInCluster } from '../../status/components/empty-nodes.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import {
  isOutOfService,
  SEGMENT_STATUSES,
  segmentStatus,
} from '../../status/components/segments.ts';
import type { GroupPages } from './page-owners.ts';

/**
 * The possible statuses of a slot (one of a group's six positions): the status of its segment, or
 * that it is empty or excluded from the quorum.
 */
export const SLOT_STATUSES = {
  ...defineStatusTable({
    none: [null, 'healthy', 'no copy'],
    'not counted': ['ban', 'healthy', 'excluded from the quorum'],
  }),
  ...SEGMENT_STATUSES,
};
export type SlotStatus = (typeof SLOT_STATUSES)[keyof typeof SLOT_STATUSES];
const STATUS_BY_CODE: readonly SlotStatus[] = Object.values(SLOT_STATUSES);

export interface FleetHost {
  readonly id: HostId;
  readonly az: Az;
  /** A short label that says why the host serves no segment. Null if it is reachable, and not empty. */
  readonly downReason: string | null;
  readonly segments: number;
}

export const downReasonOf = (view: ClusterView, host: HostView): string | null =>
  isNodeReachable(host) && !isNodeEmpty(view, host) ? null : nodeStatusInCluster(view, host).label;

/** One slot of a protection group, with its host and status. */
export interface FleetSegment {
  readonly slot: Slot;
  readonly host: FleetHost;
  readonly status: SlotStatus;
}

/**
 * The placement and health of a volume's segments, either simulated or extrapolated. The data is
 * held in typed arrays because a 128 TiB volume has 78,648 segments.
 */
export interface StorageFleet {
  /** True if the fleet was extrapolated from the run rather than simulated. */
  readonly extrapolated: boolean;
  /** The cluster that a simulated fleet was built from. */
  readonly view?: ClusterView;
  readonly groupCount: number;
  readonly hosts: readonly FleetHost[];
  /** The index into `hosts` of each segment: six entries per group, in slot order. */
  readonly hostIndexes: Uint16Array;
  /** The `slotStatusCode` of each slot: six entries per group. An empty slot is 0. */
  readonly statusCodes: Uint8Array;
  /** For each group, the number of reachable segments that count toward the quorum. */
  readonly healthyCounts: Uint8Array;
  /** For each group, 1 if a write quorum is reachable. `readsOk` is the same for a read quorum. */
  readonly writesOk: Uint8Array;
  readonly readsOk: Uint8Array;
  /** For each group, a bitmask of the slots whose segment is catching up or being rebuilt. */
  readonly repairingMasks: Uint8Array;
  /** For each group, an index into `HEALTH_LEVELS`. */
  readonly health: Uint8Array;
  /**
   * Returns the segment in slot `k` (0 to 5) of a group, or null if the quorum model leaves that
   * slot empty.
   */
  segmentAt(group: number, k: number): FleetSegment | null;
  /** Returns the simulated state of a group, or null if the fleet is extrapolated. */
  groupView(group: number): GroupView | null;
  /** Returns the group's pages by owner, or null if the owners are unknown. */
  pages(group: number): GroupPages | null;
}

export const SLOTS_PER_GROUP = SLOTS.length;

/**
 * The health levels of a group, worst first: no read quorum, no write quorum, two or more segments
 * missing but still writable, one segment missing, and none missing.
 */
const HEALTH_LEVELS = [
  'no read quorum',
  'no write quorum',
  'several missing',
  'one missing',
  'complete',
] as const;
type GroupHealth = (typeof HEALTH_LEVELS)[number];

type FleetData = Omit<StorageFleet, 'health' | 'repairingMasks' | 'segmentAt'>;

/** Creates a fleet from populated arrays, deriving each group's health level and slot masks. */
export function createFleet(data: FleetData): StorageFleet {
  const health = Uint8Array.from(data.healthyCounts, (_, g) =>
    HEALTH_LEVELS.indexOf(healthOf(data, g)),
  );
  const repairingMasks = data.healthyCounts.map((_, g) =>
    slotMask(data.statusCodes, g, IS_REPAIRING_BY_CODE),
  );
  return { ...data, health, repairingMasks, segmentAt: (group, k) => segmentAt(data, group, k) };
}

const REACHABLE_STATUSES: readonly SlotStatus['name'][] = [
  'healthy',
  'catching up',
  'suspected',
  'damaged',
];
/**
 * For each status code, 1 if a segment with that status is reachable and counts toward the quorum.
 */
const IS_REACHABLE_BY_CODE = STATUS_BY_CODE.map(({ name }) =>
  REACHABLE_STATUSES.includes(name) ? 1 : 0,
);
const IS_REPAIRING_BY_CODE = STATUS_BY_CODE.map(({ name }) =>
  name === 'catching up' || name === 'hydrating' ? 1 : 0,
);

/** Returns a bitmask of the group's slots whose segment is reachable. */
export const reachableSlotMask = (states: Uint8Array, group: number): number =>
  slotMask(states, group, IS_REACHABLE_BY_CODE);

function slotMask(states: Uint8Array, group: number, flagByCode: readonly number[]): number {
  let mask = 0;
  for (let k = 0; k < SLOTS_PER_GROUP; k++)
    mask |= (flagByCode[states[group * SLOTS_PER_GROUP + k] ?? 0] ?? 0) << k;
  return mask;
}

function healthOf(
  { healthyCounts, writesOk, readsOk, statusCodes }: FleetData,
  group: number,
): GroupHealth {
  if (readsOk[group] === 0) return 'no read quorum';
  if (writesOk[group] === 0) return 'no write quorum';
  let missing = -(healthyCounts[group] ?? 0);
  for (let index = group * SLOTS_PER_GROUP; index < (group + 1) * SLOTS_PER_GROUP; index++)
    missing += IS_INCLUDED_BY_CODE[statusCodes[index] ?? 0] ?? 0;
  if (missing === 0) return 'complete';
  return missing === 1 ? 'one missing' : 'several missing';
}

const EXCLUDED_STATUSES: readonly SlotStatus['name'][] = ['none', 'not counted', 'replaced'];
const IS_INCLUDED_BY_CODE = STATUS_BY_CODE.map(({ name }) =>
  EXCLUDED_STATUSES.includes(name) ? 0 : 1,
);

function segmentAt(fleet: FleetData, group: number, k: number): FleetSegment | null {
  const index = group * SLOTS_PER_GROUP + k;
  const status = STATUS_BY_CODE[fleet.statusCodes[index] ?? 0] ?? SLOT_STATUSES.none;
  const host = fleet.hosts[fleet.hostIndexes[index] ?? 0];
  const slot = SLOTS[k];
  if (host === undefined || slot === undefined || status.name === 'none') return null;
  return { slot, host, status };
}

/** Allocates the zero-filled arrays for a fleet of `groupCount` groups. */
export function allocateFleetArrays(groupCount: number) {
  return {
    groupCount,
    hostIndexes: new Uint16Array(groupCount * SLOTS_PER_GROUP),
    statusCodes: new Uint8Array(groupCount * SLOTS_PER_GROUP),
    healthyCounts: new Uint8Array(groupCount),
    writesOk: new Uint8Array(groupCount),
    readsOk: new Uint8Array(groupCount),
  };
}

export const slotStatusCode = (status: SlotStatus): number => STATUS_BY_CODE.indexOf(status);

/**
 * Builds the fleet of the simulated cluster. `pages` optionally supplies the page owners of each
 * group.
 */
export function fleetFromView(
  view: ClusterView,
  pages: (group: number) => GroupPages | null = () => null,
): StorageFleet {
  const hostIndexById = new Map(view.hosts.map(({ id }, i) => [id, i]));
  const arrays = allocateFleetArrays(view.groups.length);
  view.groups.forEach((group, g) => {
    arrays.healthyCounts[g] = group.healthy;
    arrays.writesOk[g] = group.writesOk ? 1 : 0;
    arrays.readsOk[g] = group.readsOk ? 1 : 0;
    for (const slotView of group.places) {
      const index = g * SLOTS_PER_GROUP + SLOTS.indexOf(slotView.slot);
      const { host, status } = slotHostAndStatus(view, group, slotView);
      arrays.hostIndexes[index] = hostIndexById.get(host) ?? 0;
      arrays.statusCodes[index] = slotStatusCode(status);
    }
  });
  const hosts = view.hosts.map(
    (host): FleetHost => ({
      id: host.id,
      az: host.az,
      downReason: downReasonOf(view, host),
      segments: host.segments.length,
    }),
  );
  const groupView = (group: number) => view.groups[group] ?? null;
  return createFleet({ ...arrays, extrapolated: false, view, hosts, groupView, pages });
}

/**
 * Returns the host and status to show for a slot: those of its current segment, or of the
 * replacement if the current one is down or partitioned.
 */
function slotHostAndStatus(
  view: ClusterView,
  group: GroupView,
  { segment, struck, replacement }: QuorumSlotView,
) {
  const member = group.segments.find(({ id }) => id === segment);
  const host = member?.host ?? '';
  const { 'not counted': notCounted, down, hydrating, healthy } = SLOT_STATUSES;
  if (struck) return { host, status: notCounted };
  const status = member ? segmentStatus(view, member) : down;
  if (replacement === null || !isOutOfService(status)) return { host, status };
  return { host: replacement.host, status: replacement.hydrated ? healthy : hydrating };
}

/** A histogram in which entry i (0 to 6) is the number of groups that have i healthy segments. */
export type GroupCountsByCopiesLeft = readonly number[];

export interface HostLossImpact {
  readonly histogram: GroupCountsByCopiesLeft;
  /** The smallest number of healthy segments left in any group. */
  readonly minCopies: number;
  /** The number of segments on the lost hosts. */
  readonly segments: number;
}

/**
 * Computes how many healthy segments each group would have left if the hosts matching `isLost` also
 * failed.
 */
export function computeHostLossImpact(
  fleet: StorageFleet,
  isLost: (host: FleetHost) => boolean,
): HostLossImpact {
  const lost = Uint8Array.from(fleet.hosts, (host) => (isLost(host) ? 1 : 0));
  const histogram = new Array<number>(SLOTS_PER_GROUP + 1).fill(0);
  let segments = 0;
  for (let group = 0; group < fleet.groupCount; group++) {
    let remaining = fleet.healthyCounts[group] ?? 0;
    for (let index = group * SLOTS_PER_GROUP; index < (group + 1) * SLOTS_PER_GROUP; index++) {
      if (fleet.statusCodes[index] === 0 || lost[fleet.hostIndexes[index] ?? 0] === 0) continue;
      segments++;
      remaining -= IS_REACHABLE_BY_CODE[fleet.statusCodes[index] ?? 0] ?? 0;
    }
    histogram[remaining] = (histogram[remaining] ?? 0) + 1;
  }
  return { histogram, segments, minCopies: histogram.findIndex((count) => count > 0) };
}

export const fleetHostsInZone = (fleet: StorageFleet, az: Az): readonly FleetHost[] =>
  fleet.hosts.filter((host) => host.az === az);

/** Counts the hosts of the groups' slots, without the spares that only a simulated fleet has. */
export const countUsedHosts = ({
  extrapolated,
  hosts,
  hostIndexes,
  statusCodes,
}: StorageFleet): number =>
  extrapolated
    ? hosts.length
    : new Set(hostIndexes.filter((_, slot) => statusCodes[slot] !== 0)).size;
