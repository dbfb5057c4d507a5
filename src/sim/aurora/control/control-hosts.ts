import { type Membership, membersOf } from '../volume/membership.ts';
import { hostPlacementRank } from '../volume/placement.ts';
import type { GroupId } from '../volume/record.ts';
import {
  azOfSlot,
  type HostId,
  hostIds,
  hostOfSegment,
  type SegmentId,
  type Slot,
  zoneOfHost,
} from '../volume/topology.ts';
import {
  currentMemberships,
  findRepairWork,
  type PendingReplacement,
  type RepairState,
} from './repair-state.ts';

/**
 * The host that is to carry a place of a group, an old one's or a new one's: in the zone of the place, none
 * that carries or was promised another member of the group, rather none whose own segments are suspected,
 * and of these the best (see `pickBestHost`), promises counted (protocol choice). Null when the zone has none.
 */
export function chooseHostForSlot(
  repair: RepairState,
  membership: Membership,
  { slot, tried }: Pick<PendingReplacement, 'slot' | 'tried'>,
): HostId | null {
  const { group } = membership;
  const others =
    findRepairWork(repair, group)?.replacements.filter((each) => each.slot !== slot) ?? [];
  const pending = others.flatMap(({ candidate }) => candidate ?? []);
  const eligible = eligibleHosts(repair, slot, [...membersOf(membership), ...pending]);
  const suspected = suspectedHosts(repair);
  const healthy = eligible.filter((host) => !suspected.has(host));
  const loads = countSegmentsPerHost(repair, [...allSegments(repair), ...pendingSegments(repair)]);
  return pickBestHost(repair, group, healthy.length > 0 ? healthy : eligible, tried, loads);
}

/** Hosts in the zone of a place that carry none of these segments. */
function eligibleHosts(
  { settings: { hostsPerZone } }: RepairState,
  slot: Slot,
  segments: readonly SegmentId[],
): readonly HostId[] {
  const taken = segments.map((id) => hostOfSegment(hostsPerZone, id));
  return hostIds(hostsPerZone).filter(
    (host) => zoneOfHost(host) === azOfSlot(slot) && !taken.includes(host),
  );
}

/**
 * Of these hosts one that was asked least often and has not answered, of these the one with the fewest
 * segments; of several the one whose turn it is.
 */
function pickBestHost(
  { settings: { hostsPerZone } }: RepairState,
  group: GroupId,
  hosts: readonly HostId[],
  tried: readonly HostId[],
  loads: ReadonlyMap<HostId, number>,
): HostId | null {
  const tries = (host: HostId): number => tried.filter((each) => each === host).length;
  const load = (host: HostId): number => loads.get(host) ?? 0;
  const turn = (host: HostId): number =>
    hostPlacementRank(hostsPerZone, group, Number(host.slice(1)) - 1);
  const [best] = hosts.toSorted(
    (a, b) => tries(a) - tries(b) || load(a) - load(b) || turn(a) - turn(b),
  );
  return best ?? null;
}

/** How many of these segments each host has. */
function countSegmentsPerHost(
  { settings }: RepairState,
  segments: readonly SegmentId[],
): ReadonlyMap<HostId, number> {
  const loads = new Map<HostId, number>();
  for (const id of segments) {
    const host = hostOfSegment(settings.hostsPerZone, id);
    loads.set(host, (loads.get(host) ?? 0) + 1);
  }
  return loads;
}

/** Every segment of the volume, by the memberships of the present. */
const allSegments = (repair: RepairState): readonly SegmentId[] =>
  currentMemberships(repair).flatMap(membersOf);

/** Segments that hosts were asked to carry and that no membership has yet. */
const pendingSegments = ({ groupWork }: RepairState): readonly SegmentId[] =>
  groupWork.flatMap(({ replacements }) =>
    replacements.flatMap(({ candidate, added }) =>
      candidate === null || added ? [] : [candidate],
    ),
  );

/** Hosts of which some segment is suspected: nothing new goes there. */
function suspectedHosts({ groupWork, settings }: RepairState): ReadonlySet<HostId> {
  const hosts = new Set<HostId>();
  for (const { replacements } of groupWork)
    for (const { segment, reason, isResponding } of replacements)
      if (reason === 'suspected' && !isResponding)
        hosts.add(hostOfSegment(settings.hostsPerZone, segment));
  return hosts;
}

/** Segments on a host, by the memberships of the present. */
export const currentSegmentsOnHost = (repair: RepairState, host: HostId): readonly SegmentId[] =>
  allSegments(repair).filter((id) => hostOfSegment(repair.settings.hostsPerZone, id) === host);
