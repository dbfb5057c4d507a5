import { type Effect, send } from '../../engine/effect.ts';
import type { HostReplacementRequest, SegmentCopyPlan } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { findSlotAssignment, type Membership } from '../volume/membership.ts';
import { newMemberSegmentId, reserveMemberName } from '../volume/membership-steps.ts';
import type { GroupId } from '../volume/record.ts';
import {
  azOfSlot,
  type HostId,
  hostOfSegment,
  type SegmentId,
  type Slot,
  zoneOfHost,
} from '../volume/topology.ts';
import { chooseHostForSlot, countCopies } from './control-hosts.ts';
import {
  currentMembership,
  findRepairWork,
  type GroupRepairWork,
  type PendingReplacement,
  REPAIR_TIMEOUT_ROUNDS,
  type RepairState,
  withMembership,
  withPendingReplacement,
} from './repair-state.ts';

/**
 * Advances the search for a host for a replacement segment by one repair round (SIGMOD'18 §4.1).
 * Asks a host to create the segment if no host has been asked yet, or if the previous host has not
 * responded for `REPAIR_TIMEOUT_ROUNDS` rounds (the timeout is a protocol choice).
 */
export function advanceCandidateSearch(
  repair: RepairState,
  group: GroupId,
  slot: Slot,
  effects: Effect[],
): RepairState {
  const work = findRepairWork(repair, group);
  const pending = work?.replacements.find((each) => each.slot === slot);
  if (work === undefined || pending === undefined) return repair;
  const silentRounds = pending.silentRounds + 1;
  const waitedRounds = pending.waitedRounds + 1;
  const isAwaitingHost = pending.candidate !== null && silentRounds < REPAIR_TIMEOUT_ROUNDS;
  if (pending.added || pending.joined || isAwaitingHost)
    return withPendingReplacement(repair, work, { ...pending, silentRounds, waitedRounds });
  const membership = currentMembership(repair, group);
  const host = chooseHostForSlot(repair, membership, pending);
  if (host !== null) return requestNewSegment(repair, work, pending, host, effects);
  if (pending.silentRounds === 0)
    effects.push(note({ type: 'no-host', group, segment: pending.segment, az: azOfSlot(slot) }));
  return withPendingReplacement(repair, work, { ...pending, silentRounds, waitedRounds });
}

/**
 * Requests that a host create the replacement segment. The first attempt also reserves the new
 * member's name.
 */
function requestNewSegment(
  repair: RepairState,
  work: GroupRepairWork,
  pending: PendingReplacement,
  host: HostId,
  effects: Effect[],
): RepairState {
  const { group } = work;
  const { segment, reason, tried } = pending;
  const membership = currentMembership(repair, group);
  const memberNumber = pending.memberNumber ?? membership.named;
  const candidate = newMemberSegmentId(group, memberNumber, host);
  const order: SegmentCopyPlan = {
    membership,
    kind: findSlotAssignment(membership, segment)?.kind ?? 'full',
    sources: rankCopySources(repair, membership, pending),
    copyUs: Math.ceil((repair.settings.segmentBytes * 8) / repair.settings.copyMbps),
  };
  const message: HostReplacementRequest = { type: 'CARRY', segment: candidate, order };
  effects.push(send(host, message));
  if (!tried.includes(host))
    effects.push(
      note({ type: 'host-chosen', group, segment: candidate, instead: segment, reason }),
    );
  const triedHosts = tried.includes(host) ? [host] : [...tried, host];
  const waitedRounds = pending.waitedRounds + 1;
  const [source] = order.sources;
  const next = withPendingReplacement(repair, work, {
    ...pending,
    memberNumber,
    candidate,
    ...(repair.settings.placement === 'scattered' && source && { source }),
    tried: triedHosts,
    silentRounds: 0,
    waitedRounds,
  });
  return pending.memberNumber === null ? withMembership(next, reserveMemberName(membership)) : next;
}

/**
 * Orders the full segments that a new member can copy from, with suspected and silent ones last. The
 * starting point rotates by group and slot to spread the load.
 */
function rankCopySources(
  repair: RepairState,
  membership: Membership,
  { slot }: PendingReplacement,
): readonly SegmentId[] {
  const { settings, missedChecks } = repair;
  const suspects =
    findRepairWork(repair, membership.group)?.replacements.map(({ segment }) => segment) ?? [];
  const full = membership.places.filter(({ kind }) => kind === 'full').map(({ member }) => member);
  const healthy = full.filter(
    (member) => !suspects.includes(member) && !missedChecks.has(hostOfSegment(settings, member)),
  );
  const offset = (membership.group + slot.charCodeAt(0)) % Math.max(1, healthy.length);
  const rotated = [...healthy.slice(offset), ...healthy.slice(0, offset)];
  const others = full.filter((member) => !healthy.includes(member));
  const ranked =
    settings.placement === 'scattered' ? leastBusyFirst(repair, slot, rotated) : rotated;
  return [...ranked, ...others];
}

/**
 * Prefers the hosts that send the fewest copies, and then those outside the slot's zone, whose own
 * hosts have the copies to receive.
 */
function leastBusyFirst(
  repair: RepairState,
  slot: Slot,
  sources: readonly SegmentId[],
): readonly SegmentId[] {
  const outgoing = countCopies(repair, 'source');
  const cost = (source: SegmentId): number => {
    const host = hostOfSegment(repair.settings, source);
    return 2 * (outgoing.get(host) ?? 0) + Number(zoneOfHost(host) === azOfSlot(slot));
  };
  return sources.toSorted((a, b) => cost(a) - cost(b));
}
