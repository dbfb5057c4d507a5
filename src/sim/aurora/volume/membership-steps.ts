import type { Lsn } from '../../database/ids.ts';
import type {
  Membership,
  QuorumChange,
  Replacement,
  ReplaceReason,
  SlotAssignment,
} from './membership.ts';
import type { GroupId } from './record.ts';
import type { HostId, SegmentId, Slot } from './topology.ts';

/**
 * The steps of a membership change (SIGMOD'18 §4.1, Figure 5). Each gives the next membership; those that
 * change what counts for writes raise the epoch.
 */

/** The members after the first six are called g, h, … z, a2, b2, … */
const memberName = (ordinal: number): string => {
  const letter = String.fromCharCode('a'.charCodeAt(0) + (ordinal % 26));
  return ordinal < 26 ? letter : `${letter}${Math.floor(ordinal / 26) + 1}`;
};

/** What the n-th member that a group ever had is called, on a given host. */
export const newMemberSegmentId = (group: GroupId, ordinal: number, host: HostId): SegmentId =>
  `${group}/${memberName(ordinal)}@${host}`;

/** One more name is given away, whether its bearer ever joins or not: none is used twice. */
export const reserveMemberName = (membership: Membership): Membership => ({
  ...membership,
  named: membership.named + 1,
});

function updateSlot(
  membership: Membership,
  slot: Slot,
  change: (assignment: SlotAssignment) => SlotAssignment,
): readonly SlotAssignment[] {
  return membership.places.map((assignment) =>
    assignment.slot === slot ? change(assignment) : assignment,
  );
}

/** A new member is added beside the one it may replace: from now on both ways have to be met. */
export function beginReplacement(
  membership: Membership,
  slot: Slot,
  segment: SegmentId,
  reason: ReplaceReason,
): Membership {
  const replacement: Replacement = { segment, reason, joinedAt: null, hydrated: false };
  return {
    ...membership,
    epoch: membership.epoch + 1,
    places: updateSlot(membership, slot, (assignment) => ({ ...assignment, replacement })),
  };
}

/** What a new member has to hold before it counts for reads, or that it holds it. The epoch stays. */
export function setHydrationProgress(
  membership: Membership,
  slot: Slot,
  progress: { readonly joinedAt: Lsn; readonly hydrated: boolean },
): Membership {
  return {
    ...membership,
    places: updateSlot(membership, slot, (assignment) =>
      assignment.replacement === null
        ? assignment
        : { ...assignment, replacement: { ...assignment.replacement, ...progress } },
    ),
  };
}

/** Forwards: the new member has the place, the old one takes no part any more. */
export const completeReplacement = (membership: Membership, slot: Slot): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  places: updateSlot(membership, slot, (assignment) => ({
    ...assignment,
    member: assignment.replacement?.segment ?? assignment.member,
    replacement: null,
  })),
});

/** Backwards: the old member keeps its place. */
export const cancelReplacement = (membership: Membership, slot: Slot): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  places: updateSlot(membership, slot, (assignment) => ({ ...assignment, replacement: null })),
});

/** On the way to another quorum model: writes have to meet both. */
export const beginQuorumChange = (membership: Membership, towards: QuorumChange): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  towards,
});

/** Arrived at the other model. */
export const completeQuorumChange = (membership: Membership): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  model: membership.towards?.model ?? membership.model,
  away: membership.towards?.away ?? membership.away,
  towards: null,
});

/** The model stays as it was. */
export const cancelQuorumChange = (membership: Membership): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  towards: null,
});
