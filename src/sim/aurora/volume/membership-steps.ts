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

const inNextEpoch = (membership: Membership, changes: Partial<Membership>): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  ...changes,
});

const updateSlot = (
  { places }: Membership,
  slot: Slot,
  change: (assignment: SlotAssignment) => Partial<SlotAssignment>,
): Pick<Membership, 'places'> => ({
  places: places.map((each) => (each.slot === slot ? { ...each, ...change(each) } : each)),
});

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
  return inNextEpoch(
    membership,
    updateSlot(membership, slot, () => ({ replacement })),
  );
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
    ...updateSlot(membership, slot, ({ replacement }) => ({
      replacement: replacement && { ...replacement, ...progress },
    })),
  };
}

/**
 * Completes a replacement: the new segment takes the slot, and the old segment leaves the group.
 */
export const completeReplacement = (membership: Membership, slot: Slot): Membership =>
  inNextEpoch(
    membership,
    updateSlot(membership, slot, ({ member, replacement }) => ({
      member: replacement?.segment ?? member,
      replacement: null,
    })),
  );

/** Cancels a replacement: the old segment keeps the slot. */
export const cancelReplacement = (membership: Membership, slot: Slot): Membership =>
  inNextEpoch(
    membership,
    updateSlot(membership, slot, () => ({ replacement: null })),
  );

/** Starts a change of quorum model. Until the change ends, writes must satisfy both models. */
export const beginQuorumChange = (membership: Membership, towards: QuorumChange): Membership =>
  inNextEpoch(membership, { towards });

/** Switches to the pending quorum model. */
export const completeQuorumChange = (membership: Membership): Membership =>
  inNextEpoch(membership, { ...membership.towards, towards: null });

/** Discards the pending quorum model and keeps the current one. */
export const cancelQuorumChange = (membership: Membership): Membership =>
  inNextEpoch(membership, { towards: null });
