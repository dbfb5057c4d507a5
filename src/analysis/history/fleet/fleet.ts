import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { Az, HostId, Slot } from '../../../sim/aurora/volume/topology.ts';
import { SLOTS } from '../../../sim/aurora/volume/topology.ts';
import type { QuorumSlotView } from '../../../sim/aurora/volume/view-change.ts';
import { defineStatusTable } from '../../../status/components/condition.ts';
import { isAway, SEGMENT_STATUSES, segmentStatus } from '../../../status/components/copies.ts';
import { isNodeReachable, isStarting, nodeStatus } from '../../../status/components/machines.ts';
import type { GroupPages } from './page-owners.ts';

/** How a place of a group stands: as the copy in it does, unless the place itself counts for nothing. */
export const PLACE_CONDITIONS = {
  ...defineStatusTable({
    none: [null, 'well', 'no segment'],
    'not counted': ['ban', 'well', 'excluded from the quorum'],
  }),
  ...SEGMENT_STATUSES,
};
export type SlotStatus = (typeof PLACE_CONDITIONS)[keyof typeof PLACE_CONDITIONS];
const NUMBERED: readonly SlotStatus[] = Object.values(PLACE_CONDITIONS);

export interface FleetHost {
  readonly id: HostId;
  readonly az: Az;
  /** Why it does not answer, in a word or two; null for one that does. */
  readonly away: string | null;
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
export interface Fleet {
  /** Laid out by rule, not simulated. */
  readonly extrapolated: boolean;
  readonly size: number;
  readonly hosts: readonly FleetHost[];
  /** Six for each group, in slot order: indices into `hosts`. */
  readonly seats: Uint16Array;
  /** Six for each group: how each place stands, by `placeNumber`; 0 where there is none. */
  readonly states: Uint8Array;
  /** For each group: the places that count and whose copy could answer now. */
  readonly held: Uint8Array;
  /** For each group: 1 when a write quorum, and a read quorum, could answer now. */
  readonly writesOk: Uint8Array;
  readonly readsOk: Uint8Array;
  /** For each group: the places whose copy answers, as bits. */
  readonly answering: Uint8Array;
  /** For each group: the places whose copy catches up or is being filled, as bits. */
  readonly healing: Uint8Array;
  /** For each group: an index into `HEALTHS`. */
  readonly health: Uint8Array;
  /** The copy in a place, 0 to 5, of a group; null where the model has none. */
  segmentAt(group: number, k: number): FleetSegment | null;
  /** What the run tells of a group; null where it is laid out by rule. */
  detail(group: number): GroupView | null;
  /** Whose the pages of a group are; null where that is not known. */
  pages(group: number): GroupPages | null;
}

export const PLACES = SLOTS.length;

/** How a group fares, the worst first. `short`: two copies or more are missing, and writes still go on. */
const HEALTHS = ['at risk', 'waits', 'short', 'one short', 'whole'] as const;
type Health = (typeof HEALTHS)[number];

type Filled = Omit<Fleet, 'health' | 'answering' | 'healing' | 'segmentAt'>;

/** A fleet of what was filled in. */
export function fleetOf(filled: Filled): Fleet {
  const health = Uint8Array.from(filled.held, (_, g) => HEALTHS.indexOf(healthOf(filled, g)));
  const answering = filled.held.map((_, g) => answeringIn(filled.states, g));
  const healing = filled.held.map((_, g) => placesIn(filled.states, g, HEALS));
  return {
    ...filled,
    health,
    answering,
    healing,
    segmentAt: (group, k) => segmentAt(filled, group, k),
  };
}

const ANSWERING: readonly SlotStatus['name'][] = ['well', 'catching up', 'suspected', 'damaged'];
/** By the numbers in `states`: 1 where a copy counts for its place now. */
const IS_REACHABLE_BY_CODE = NUMBERED.map(({ name }) => (ANSWERING.includes(name) ? 1 : 0));
const HEALS = NUMBERED.map(({ name }) => (name === 'catching up' || name === 'filling' ? 1 : 0));

/** The places of a group whose copy answers, as bits. */
export const answeringIn = (states: Uint8Array, group: number): number =>
  placesIn(states, group, IS_REACHABLE_BY_CODE);

function placesIn(states: Uint8Array, group: number, meant: readonly number[]): number {
  let mask = 0;
  for (let k = 0; k < PLACES; k++) mask |= (meant[states[group * PLACES + k] ?? 0] ?? 0) << k;
  return mask;
}

function healthOf({ held, writesOk, readsOk, states }: Filled, group: number): Health {
  if (readsOk[group] === 0) return 'at risk';
  if (writesOk[group] === 0) return 'waits';
  let missing = -(held[group] ?? 0);
  for (let at = group * PLACES; at < (group + 1) * PLACES; at++)
    missing += COUNTED[states[at] ?? 0] ?? 0;
  if (missing === 0) return 'whole';
  return missing === 1 ? 'one short' : 'short';
}

const UNCOUNTED: readonly SlotStatus['name'][] = ['none', 'not counted', 'replaced'];
const COUNTED = NUMBERED.map(({ name }) => (UNCOUNTED.includes(name) ? 0 : 1));

function segmentAt(fleet: Filled, group: number, k: number): FleetSegment | null {
  const at = group * PLACES + k;
  const status = NUMBERED[fleet.states[at] ?? 0] ?? PLACE_CONDITIONS.none;
  const host = fleet.hosts[fleet.seats[at] ?? 0];
  const slot = SLOTS[k];
  if (host === undefined || slot === undefined || status.name === 'none') return null;
  return { slot, host, status };
}

/** An empty fleet of so many groups, to be filled in. */
export function blankFleet(size: number) {
  return {
    size,
    seats: new Uint16Array(size * PLACES),
    states: new Uint8Array(size * PLACES),
    held: new Uint8Array(size),
    writesOk: new Uint8Array(size),
    readsOk: new Uint8Array(size),
  };
}

export const placeNumber = (status: SlotStatus): number => NUMBERED.indexOf(status);

/** The run's own volume; with whose its pages are, where that is known. */
export function liveFleet(
  view: ClusterView,
  pages: (group: number) => GroupPages | null = () => null,
): Fleet {
  const numbers = new Map(view.hosts.map(({ id }, i) => [id, i]));
  const blank = blankFleet(view.groups.length);
  view.groups.forEach((group, g) => {
    blank.held[g] = group.healthy;
    blank.writesOk[g] = group.writesOk ? 1 : 0;
    blank.readsOk[g] = group.readsOk ? 1 : 0;
    for (const place of group.places) {
      const at = g * PLACES + SLOTS.indexOf(place.slot);
      const { host, status } = slotHostAndStatus(view, group, place);
      blank.seats[at] = numbers.get(host) ?? 0;
      blank.states[at] = placeNumber(status);
    }
  });
  const hosts = view.hosts.map(
    (host): FleetHost => ({
      id: host.id,
      az: host.az,
      isRestarting: isStarting(host),
      away: isNodeReachable(host) ? null : nodeStatus(host).label,
      segments: host.segments.length,
    }),
  );
  const detail = (group: number) => view.groups[group] ?? null;
  return fleetOf({ ...blank, extrapolated: false, hosts, detail, pages });
}

/** Whose copy stands for a place: the member's, or its successor's where the member is gone. */
function slotHostAndStatus(
  view: ClusterView,
  group: GroupView,
  { segment, struck, replacement }: QuorumSlotView,
) {
  const member = group.segments.find(({ id }) => id === segment);
  const host = member?.host ?? '';
  const { 'not counted': notCounted, down, filling, well } = PLACE_CONDITIONS;
  if (struck) return { host, status: notCounted };
  const status = member ? segmentStatus(view, member) : down;
  if (replacement === null || !isAway(status)) return { host, status };
  return { host: replacement.host, status: replacement.hydrated ? well : filling };
}

/** How many groups have how many copies left: index 0 to 6. */
export type GroupsByCopies = readonly number[];

export interface FleetLoss {
  readonly tally: GroupsByCopies;
  /** The least that any group has left. */
  readonly minCopies: number;
  /** Places that the lost hosts hold. */
  readonly segments: number;
}

/** What would be left of every group, were these hosts gone as well. */
export function withoutHosts(fleet: Fleet, isLost: (host: FleetHost) => boolean): FleetLoss {
  const lost = Uint8Array.from(fleet.hosts, (host) => (isLost(host) ? 1 : 0));
  const tally = new Array<number>(PLACES + 1).fill(0);
  let segments = 0;
  for (let group = 0; group < fleet.size; group++) {
    let left = fleet.held[group] ?? 0;
    for (let at = group * PLACES; at < (group + 1) * PLACES; at++) {
      if (fleet.states[at] === 0 || lost[fleet.seats[at] ?? 0] === 0) continue;
      segments++;
      left -= IS_REACHABLE_BY_CODE[fleet.states[at] ?? 0] ?? 0;
    }
    tally[left] = (tally[left] ?? 0) + 1;
  }
  return { tally, segments, minCopies: tally.findIndex((count) => count > 0) };
}

/** Hosts of a zone, in order. */
export const hostsIn = (fleet: Fleet, az: Az): readonly FleetHost[] =>
  fleet.hosts.filter((host) => host.az === az);
