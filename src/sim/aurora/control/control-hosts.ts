import { type Membership, membersOf } from '../volume/membership.ts';
import { hostPlacementRank } from '../volume/placement.ts';
import type { GroupId } from '../volume/record.ts';
import {
  azOfSlot,
  type HostId,
  hostIds,
  hostOfSegment,
  type SegmentId,
  SLOTS,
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
 * Chooses the host for a slot of a new or existing protection group (protocol choice). The host
 * must be in the slot's zone, and must not have another member of the group, even a pending one.
 * Hosts with no suspected segments are preferred, and `pickBestHost` chooses among them. Returns
 * null if no host is eligible.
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
  const healthy = eligible.filter((host) => !suspected.has(host) && !repair.missedChecks.has(host));
  const loads = countSegmentsPerHost(repair, [...allSegments(repair), ...pendingSegments(repair)]);
  return pickBestHost(repair, group, slot, healthy.length > 0 ? healthy : eligible, tried, loads);
}

/** Returns the hosts in the slot's zone that store none of the given segments. */
function eligibleHosts(
  { settings }: RepairState,
  slot: Slot,
  segments: readonly SegmentId[],
): readonly HostId[] {
  const taken = segments.map((id) => hostOfSegment(settings, id));
  return hostIds(settings.hostsPerZone).filter(
    (host) => zoneOfHost(host) === azOfSlot(slot) && !taken.includes(host),
  );
}

/**
 * Returns the host with the fewest unanswered requests. Breaks ties by fewest incoming copies, then by
 * fewest segments, then by the group's placement order.
 */
function pickBestHost(
  repair: RepairState,
  group: GroupId,
  slot: Slot,
  hosts: readonly HostId[],
  tried: readonly HostId[],
  loads: ReadonlyMap<HostId, number>,
): HostId | null {
  const incoming = countCopies(repair, 'candidate');
  const copies = (host: HostId): number => incoming.get(host) ?? 0;
  const tries = (host: HostId): number => tried.filter((each) => each === host).length;
  const load = (host: HostId): number => loads.get(host) ?? 0;
  const turn = (host: HostId): number =>
    hostPlacementRank(repair.settings, group, SLOTS.indexOf(slot), Number(host.slice(1)) - 1);
  const [best] = hosts.toSorted(
    (a, b) =>
      tries(a) - tries(b) || copies(a) - copies(b) || load(a) - load(b) || turn(a) - turn(b),
  );
  return best ?? null;
}

/**
 * Counts the copies that each host is receiving or sending. Only a scattered volume counts them, to
 * spread a repair over as many hosts as possible (SIGMOD'17 §2.2; the order is a protocol choice).
 */
export const countCopies = (
  repair: RepairState,
  end: 'candidate' | 'source',
): ReadonlyMap<HostId, number> =>
  countSegmentsPerHost(
    repair,
    repair.settings.placement === 'scattered'
      ? repair.groupWork.flatMap((work) => work.replacements.flatMap((each) => each[end] ?? []))
      : [],
  );

function countSegmentsPerHost(
  { settings }: RepairState,
  segments: readonly SegmentId[],
): ReadonlyMap<HostId, number> {
  const loads = new Map<HostId, number>();
  for (const id of segments) {
    const host = hostOfSegment(settings, id);
    loads.set(host, (loads.get(host) ?? 0) + 1);
  }
  return loads;
}

/** Returns every segment in the current memberships. */
const allSegments = (repair: RepairState): readonly SegmentId[] =>
  currentMemberships(repair).flatMap(membersOf);

/**
 * Returns the replacement segments that have been requested from hosts but are not in a membership
 * yet.
 */
const pendingSegments = ({ groupWork }: RepairState): readonly SegmentId[] =>
  groupWork.flatMap(({ replacements }) =>
    replacements.flatMap(({ candidate, added }) =>
      candidate === null || added ? [] : [candidate],
    ),
  );

/**
 * Returns the hosts that have a suspected, unresponsive segment. Placement avoids them when
 * possible.
 */
function suspectedHosts({ groupWork, settings }: RepairState): ReadonlySet<HostId> {
  const hosts = new Set<HostId>();
  for (const { replacements } of groupWork)
    for (const { segment, reason, isResponding } of replacements)
      if (reason === 'suspected' && !isResponding) hosts.add(hostOfSegment(settings, segment));
  return hosts;
}

/** Returns the segments on a host, according to the current memberships. */
export const currentSegmentsOnHost = (repair: RepairState, host: HostId): readonly SegmentId[] =>
  allSegments(repair).filter((id) => hostOfSegment(repair.settings, id) === host);
