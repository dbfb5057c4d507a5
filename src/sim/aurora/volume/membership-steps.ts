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
 * The steps of a membership change (SIGMOD'18 §4.1, Figure 5). Each step returns the next
 * membership, and increments the epoch if it changes the write quorum.
 */

/** Returns the name of a group's n-th member, counting from 0: a to z, then a2, b2, and so on. */
const memberName = (ordinal: number): string => {
  const letter = String.fromCharCode('a'.charCodeAt(0) + (ordinal % 26));
  return ordinal < 26 ? letter : `${letter}${Math.floor(ordinal / 26) + 1}`;
};

/**
 * Returns the ID of a segment that joins a group on `host`. `ordinal` is the number of members
 * named before it.
 */
export const newMemberSegmentId = (group: GroupId, ordinal: number, host: HostId): SegmentId =>
  `${group}/${memberName(ordinal)}@${host}`;

/** Reserves the next member name. Names are never reused, even if the segment never joins. */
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

/**
 * Adds a replacement segment to a slot. Until the change ends, a write needs a quorum in both the
 * old and the new member set.
 */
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

/**
 * Records the LSN that a replacement must reach to count for reads, and whether it has reached it.
 * Does not change the epoch.
 */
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

/**
 * Completes a replacement: the new segment takes the slot, and the old segment leaves the group.
 */
export const completeReplacement = (membership: Membership, slot: Slot): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  places: updateSlot(membership, slot, (assignment) => ({
    ...assignment,
    member: assignment.replacement?.segment ?? assignment.member,
    replacement: null,
  })),
});

/** Cancels a replacement: the old segment keeps the slot. */
export const cancelReplacement = (membership: Membership, slot: Slot): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  places: updateSlot(membership, slot, (assignment) => ({ ...assignment, replacement: null })),
});

/** Starts a change of quorum model. Until the change ends, writes must satisfy both models. */
export const beginQuorumChange = (membership: Membership, towards: QuorumChange): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  towards,
});

/** Switches to the pending quorum model. */
export const completeQuorumChange = (membership: Membership): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  model: membership.towards?.model ?? membership.model,
  away: membership.towards?.away ?? membership.away,
  towards: null,
});

/** Discards the pending quorum model and keeps the current one. */
export const cancelQuorumChange = (membership: Membership): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  towards: null,
});
