import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { QuorumSlotView } from '../../../sim/aurora/volume/control-views.ts';
import type { Az, HostId, Slot } from '../../../sim/aurora/volume/topology.ts';
import { SLOTS } from '../../../sim/aurora/volume/topology.ts';
import { defineStatusTable } from '../../../status/components/component-status.ts';
import { isNodeReachable, isNodeRestarting, nodeStatus } from '../../../status/components/nodes.ts';
import {
  isDownOrPartitioned,
  SEGMENT_STATUSES,
  segmentStatus,
} from '../../../status/components/segments.ts';
import type { GroupPages } from './page-owners.ts';

/** How a place of a group stands: as the copy in it does, unless the place itself counts for nothing. */
export const SLOT_STATUSES = {
  ...defineStatusTable({
    none: [null, 'well', 'no segment'],
    'not counted': ['ban', 'well', 'excluded from the quorum'],
  }),
  ...SEGMENT_STATUSES,
};
export type SlotStatus = (typeof SLOT_STATUSES)[keyof typeof SLOT_STATUSES];
const STATUS_BY_CODE: readonly SlotStatus[] = Object.values(SLOT_STATUSES);

export interface FleetHost {
  readonly id: HostId;
  readonly az: Az;
  /** Why it does not answer, in a word or two; null for one that does. */
  readonly downReason: string | null;
  readonly isRestarting: boolean;
  readonly segments: number;
}

/** One place of one group, with all that is known of it. */
export interface FleetSegment {
  readonly slot: Slot;
  readonly host: FleetHost;
  readonly status: SlotStatus;
}

/**
 * A volume as places on hosts: the run's own, or one laid out by its rules. Numbers stand in typed arrays
 * because a volume of 128 TiB has 78,648 places.
 */
export interface StorageFleet {
  /** Laid out by rule, not simulated. */
  readonly extrapolated: boolean;
  readonly groupCount: number;
  readonly hosts: readonly FleetHost[];
  /** Six for each group, in slot order: indices into `hosts`. */
  readonly hostIndexes: Uint16Array;
  /** Six for each group: how each place stands, by `slotStatusCode`; 0 where there is none. */
  readonly statusCodes: Uint8Array;
  /** For each group: the places that count and whose copy could answer now. */
  readonly healthyCounts: Uint8Array;
  /** For each group: 1 when a write quorum, and a read quorum, could answer now. */
  readonly writesOk: Uint8Array;
  readonly readsOk: Uint8Array;
  /** For each group: the places whose copy answers, as bits. */
  readonly reachableMasks: Uint8Array;
  /** For each group: the places whose copy catches up or is being filled, as bits. */
  readonly repairingMasks: Uint8Array;
  /** For each group: an index into `HEALTH_LEVELS`. */
  readonly health: Uint8Array;
  /** The copy in a place, 0 to 5, of a group; null where the model has none. */
  segmentAt(group: number, k: number): FleetSegment | null;
  /** What the run tells of a group; null where it is laid out by rule. */
  groupView(group: number): GroupView | null;
  /** Whose the pages of a group are; null where that is not known. */
  pages(group: number): GroupPages | null;
}

export const SLOTS_PER_GROUP = SLOTS.length;

/** How a group fares, the worst first. `short`: two copies or more are missing, and writes still go on. */
const HEALTH_LEVELS = ['at risk', 'waits', 'short', 'one short', 'whole'] as const;
type GroupHealth = (typeof HEALTH_LEVELS)[number];

type FleetData = Omit<StorageFleet, 'health' | 'reachableMasks' | 'repairingMasks' | 'segmentAt'>;

/** A fleet of what was filled in. */
export function createFleet(data: FleetData): StorageFleet {
  const health = Uint8Array.from(data.healthyCounts, (_, g) =>
    HEALTH_LEVELS.indexOf(healthOf(data, g)),
  );
  const reachableMasks = data.healthyCounts.map((_, g) => reachableSlotMask(data.statusCodes, g));
  const repairingMasks = data.healthyCounts.map((_, g) =>
    slotMask(data.statusCodes, g, IS_REPAIRING_BY_CODE),
  );
  return {
    ...data,
    health,
    reachableMasks,
    repairingMasks,
    segmentAt: (group, k) => segmentAt(data, group, k),
  };
}

const REACHABLE_STATUSES: readonly SlotStatus['name'][] = [
  'well',
  'catching up',
  'suspected',
  'damaged',
];
/** By the numbers in `states`: 1 where a copy counts for its place now. */
const IS_REACHABLE_BY_CODE = STATUS_BY_CODE.map(({ name }) =>
  REACHABLE_STATUSES.includes(name) ? 1 : 0,
);
const IS_REPAIRING_BY_CODE = STATUS_BY_CODE.map(({ name }) =>
  name === 'catching up' || name === 'filling' ? 1 : 0,
);

/** The places of a group whose copy answers, as bits. */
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
  if (readsOk[group] === 0) return 'at risk';
  if (writesOk[group] === 0) return 'waits';
  let missing = -(healthyCounts[group] ?? 0);
  for (let index = group * SLOTS_PER_GROUP; index < (group + 1) * SLOTS_PER_GROUP; index++)
    missing += IS_INCLUDED_BY_CODE[statusCodes[index] ?? 0] ?? 0;
  if (missing === 0) return 'whole';
  return missing === 1 ? 'one short' : 'short';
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

/** An empty fleet of so many groups, to be filled in. */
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

/** The run's own volume; with whose its pages are, where that is known. */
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
      isRestarting: isNodeRestarting(host),
      downReason: isNodeReachable(host) ? null : nodeStatus(host).label,
      segments: host.segments.length,
    }),
  );
  const groupView = (group: number) => view.groups[group] ?? null;
  return createFleet({ ...arrays, extrapolated: false, hosts, groupView, pages });
}

/** Whose copy stands for a place: the member's, or its successor's where the member is gone. */
function slotHostAndStatus(
  view: ClusterView,
  group: GroupView,
  { segment, struck, replacement }: QuorumSlotView,
) {
  const member = group.segments.find(({ id }) => id === segment);
  const host = member?.host ?? '';
  const { 'not counted': notCounted, down, filling, well } = SLOT_STATUSES;
  if (struck) return { host, status: notCounted };
  const status = member ? segmentStatus(view, member) : down;
  if (replacement === null || !isDownOrPartitioned(status)) return { host, status };
  return { host: replacement.host, status: replacement.hydrated ? well : filling };
}

/** How many groups have how many copies left: index 0 to 6. */
export type GroupCountsByCopiesLeft = readonly number[];

export interface HostLossImpact {
  readonly histogram: GroupCountsByCopiesLeft;
  /** The least that any group has left. */
  readonly minCopies: number;
  /** Places that the lost hosts hold. */
  readonly segments: number;
}

/** What would be left of every group, were these hosts gone as well. */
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

/** Hosts of a zone, in order. */
export const hostsInZone = (fleet: StorageFleet, az: Az): readonly FleetHost[] =>
  fleet.hosts.filter((host) => host.az === az);
