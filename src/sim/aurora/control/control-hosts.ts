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
  if (eligible.length === 0) return null;
  const suspected = countPerHost(repair, ({ segment, reason, isResponding }) =>
    reason === 'suspected' && !isResponding ? segment : null,
  );
  const healthy = eligible.filter((host) => !suspected.has(host) && !repair.missedChecks.has(host));
  return pickBestHost(repair, group, slot, healthy.length > 0 ? healthy : eligible, tried);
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
): HostId | null {
  const incoming = countCopies(repair, 'candidate');
  const copies = (host: HostId): number => incoming.get(host) ?? 0;
  const tries = (host: HostId): number => tried.filter((each) => each === host).length;
  const requested = countPerHost(repair, ({ candidate, added }) => (added ? null : candidate));
  const load = (host: HostId): number =>
    (repair.membersPerHost.get(host) ?? 0) + (requested.get(host) ?? 0);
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
  repair.settings.placement === 'scattered' ? countPerHost(repair, (each) => each[end]) : new Map();

/** Counts the replacements in progress by the host of the segment that `segmentOf` selects, if any. */
function countPerHost(
  { settings, groupWork }: RepairState,
  segmentOf: (replacement: PendingReplacement) => SegmentId | null | undefined,
): ReadonlyMap<HostId, number> {
  const counts = new Map<HostId, number>();
  for (const { replacements } of groupWork)
    for (const replacement of replacements) {
      const id = segmentOf(replacement);
      const host = id && hostOfSegment(settings, id);
      if (host) counts.set(host, (counts.get(host) ?? 0) + 1);
    }
  return counts;
}

export const currentSegmentsOnHost = (repair: RepairState, host: HostId): readonly SegmentId[] =>
  currentMemberships(repair)
    .flatMap(membersOf)
    .filter((id) => hostOfSegment(repair.settings, id) === host);
