import { type Effect, send } from '../../engine/effect.ts';
import type { Carry, CopyOrder } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { type Membership, placeOf } from '../volume/membership.ts';
import { memberOn, withName } from '../volume/membership-steps.ts';
import type { GroupId } from '../volume/record.ts';
import { azOfSlot, type HostId, type SegmentId, type Slot } from '../volume/topology.ts';
import { hostFor } from './control-hosts.ts';
import {
  type GroupWork,
  membershipIn,
  type PendingReplacement,
  REPAIR_TIMEOUT_ROUNDS,
  type Repair,
  withMembership,
  withPendingReplacement,
  workIn,
} from './control-work.ts';

/**
 * A look at one wanted member: a host is asked to carry it, or the next one when the last has not answered
 * for `REPAIR_TIMEOUT_ROUNDS` rounds (SIGMOD'18 §4.1; the patience is a protocol choice).
 */
export function withCandidate(
  repair: Repair,
  group: GroupId,
  slot: Slot,
  effects: Effect[],
): Repair {
  const work = workIn(repair, group);
  const pending = work?.replacements.find((each) => each.slot === slot);
  if (work === undefined || pending === undefined) return repair;
  const silent = pending.silent + 1;
  const waited = pending.waited + 1;
  const isAwaitingHost = pending.candidate !== null && silent < REPAIR_TIMEOUT_ROUNDS;
  if (pending.added || pending.joined || isAwaitingHost)
    return withPendingReplacement(repair, work, { ...pending, silent, waited });
  const membership = membershipIn(repair, group);
  const host = hostFor(repair, membership, pending);
  if (host !== null) return ordered(repair, work, pending, host, effects);
  if (pending.silent === 0)
    effects.push(note({ type: 'no-host', group, segment: pending.segment, az: azOfSlot(slot) }));
  return withPendingReplacement(repair, work, { ...pending, silent, waited });
}

/** The host is asked to carry a new member, which is named now if it was not before. */
function ordered(
  repair: Repair,
  work: GroupWork,
  pending: PendingReplacement,
  host: HostId,
  effects: Effect[],
): Repair {
  const { group } = work;
  const { segment, reason, tried } = pending;
  const membership = membershipIn(repair, group);
  const number = pending.number ?? membership.named;
  const candidate = memberOn(group, number, host);
  const order: CopyOrder = {
    membership,
    kind: placeOf(membership, segment)?.kind ?? 'full',
    sources: sourcesFor(repair, membership, pending),
    copyUs: Math.ceil((repair.settings.segmentBytes * 8) / repair.settings.copyMbps),
  };
  const carry: Carry = { type: 'CARRY', segment: candidate, order };
  effects.push(send(host, carry));
  if (!tried.includes(host))
    effects.push(
      note({ type: 'host-chosen', group, segment: candidate, instead: segment, reason }),
    );
  const triedHosts = tried.includes(host) ? [host] : [...tried, host];
  const waited = pending.waited + 1;
  const next = withPendingReplacement(repair, work, {
    ...pending,
    number,
    candidate,
    tried: triedHosts,
    silent: 0,
    waited,
  });
  return pending.number === null ? withMembership(next, withName(membership)) : next;
}

/** Full peers, suspected ones last; groups and places begin with different ones, to share the work. */
function sourcesFor(
  repair: Repair,
  membership: Membership,
  { slot }: PendingReplacement,
): readonly SegmentId[] {
  const suspects =
    workIn(repair, membership.group)?.replacements.map(({ segment }) => segment) ?? [];
  const full = membership.places.filter(({ kind }) => kind === 'full').map(({ member }) => member);
  const well = full.filter((member) => !suspects.includes(member));
  const at = (membership.group + slot.charCodeAt(0)) % Math.max(1, well.length);
  const others = full.filter((member) => suspects.includes(member));
  return [...well.slice(at), ...well.slice(0, at), ...others];
}
