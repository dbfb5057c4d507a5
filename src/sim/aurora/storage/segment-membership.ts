import {
  arm,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import { requestMembershipIfStale, sendKnownMembership } from '../access/group-routing.ts';
import type { StaleEpochRefusal } from '../messages/messages.ts';
import type {
  MemberRetiringMessage,
  MembershipMessage,
  MembershipRecordedMessage,
  SegmentErasedMessage,
} from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { findSlotAssignment, isNewerMembership, type Membership } from '../volume/membership.ts';
import { CONTROL_PLANE_ID, type SegmentId } from '../volume/topology.ts';
import type { SegmentRule } from './segment.ts';
import { clearSegment, cloneSegment, peersOf, type Segment, segmentStateNote } from './segment.ts';
import { scheduleGossipIfNeeded } from './segment-background.ts';

/** How often a retired segment asks the control plane for permission to erase its data. */
const RETIRE_RETRY_US = 1_000_000;

/**
 * True if the segment has its base pages (or, for a tail segment, its log above the floor), so that
 * its SCL is meaningful.
 */
export const hasBasePages = ({ hydration, scl }: Segment): boolean => hydration === null && scl > 0;

/**
 * Adopts a new membership for the group (SIGMOD'18 §4.1). The newest epoch wins regardless of the
 * sender, because the control plane decides on a membership before it announces it. If the control
 * plane is the sender, the segment confirms that it recorded the membership.
 *
 * The segment also adopts the accompanying volume epoch, as in recovery, so that a replaced writer
 * cannot use a membership decided after its replacement (protocol choice).
 */
export const onSegmentMembership: SegmentRule<MembershipMessage> = (segment, { message, from }) => {
  const effects: Effect[] = [];
  const next = applyMembership(segment, message, effects);
  if (from === CONTROL_PLANE_ID) effects.push(send(CONTROL_PLANE_ID, membershipReportOf(next)));
  return [next, effects];
};

/**
 * Sends the segment's SCL to the control plane if it is a replacement that has caught up. Without
 * this report, the segment would not count toward quorums until the next repair round.
 */
export function reportIfReplacement(segment: Segment): readonly Effect[] {
  const { membership, id, maintenance } = segment;
  const isNew = findSlotAssignment(membership, id)?.replacement?.segment === id;
  return isNew && engineHasRule(maintenance.engine, 'repair proceeds between rounds')
    ? [send(CONTROL_PLANE_ID, membershipReportOf(segment))]
    : NO_EFFECTS;
}

function membershipReportOf(segment: Segment): MembershipRecordedMessage {
  const { id, group, membership, scl, aboveGap } = segment;
  const { epoch } = membership;
  const highest = aboveGap[aboveGap.length - 1]?.lsn ?? scl;
  const based = hasBasePages(segment);
  return { type: 'RECORDED', segment: id, group, epoch, scl, highest, based };
}

function applyMembership(
  segment: Segment,
  { membership, geometry, volume }: MembershipMessage,
  effects: Effect[],
): Segment {
  const { id, group, epochs } = segment;
  const isOld = geometry <= epochs.geometry && volume <= epochs.volume;
  if (!isNewerMembership(membership, segment.membership) && isOld) return segment;
  const next = cloneSegment(segment);
  next.epochs = {
    membership: epochs.membership,
    geometry: Math.max(geometry, epochs.geometry),
    volume: Math.max(volume, epochs.volume),
  };
  if (!isNewerMembership(membership, segment.membership)) return next;
  if (membership.epoch > segment.membership.epoch)
    effects.push(note({ type: 'membership-adopted', actor: id, group, epoch: membership.epoch }));
  updatePeers(next, membership);
  if (!isMember(segment.membership, id) && isMember(membership, id)) onBecameMember(next, effects);
  if (isMember(segment.membership, id) && !isMember(membership, id)) {
    next.retired = true;
    effects.push(send(id, signal('RETIRED')));
  }
  return next;
}

const isMember = (membership: Membership, id: SegmentId): boolean =>
  findSlotAssignment(membership, id) !== undefined;

/**
 * Updates the list of peers for a new membership, keeping the recorded SCLs of the peers that
 * remain.
 */
function updatePeers(segment: Mutable<Segment>, membership: Membership): void {
  const { id, peers, peerScl, epochs } = segment;
  const sclByPeer = new Map(peers.map((peer, i) => [peer, peerScl[i] ?? 0]));
  segment.membership = membership;
  segment.epochs = { ...epochs, membership: membership.epoch };
  segment.peers = peersOf(membership, id);
  segment.peerScl = segment.peers.map((peer) => sclByPeer.get(peer) ?? 0);
}

/**
 * Restarts gossip with all peers when a hydrated segment becomes a member, because it did not
 * receive the writes made since its hydration.
 */
function onBecameMember(segment: Mutable<Segment>, effects: Effect[]): void {
  if (segment.hydration !== null) return;
  segment.peerScl = segment.peers.map(() => 0);
  segment.allCompleteTo = 0;
  segment.idleTicks = 0;
  scheduleGossipIfNeeded(segment, effects);
}

/** Requests the current membership from a peer that rejected this segment's epoch as stale. */
export const onRefusedByPeer: SegmentRule<StaleEpochRefusal> = (segment, { message, from }) => [
  segment,
  requestMembershipIfStale(segment, from, message.epochs),
];

/** Replies with the membership and epochs that this segment has recorded. */
export const replyWithMembership: SegmentRule = (segment, { from }) => [
  segment,
  [sendKnownMembership(segment, from)],
];

/**
 * Retires a replaced segment. It stops serving requests and asks the control plane for permission
 * to erase its data (SIGMOD'18 §4.1).
 */
export function retireSegment(segment: Segment): RuleResult<Segment> {
  return [segment, [segmentStateNote(segment, 'retired'), ...requestErase(segment)]];
}

/** Asks again for permission to erase, after a timeout or a restart. */
export const retryEraseRequest = (segment: Segment): RuleResult<Segment> => [
  segment,
  requestErase(segment),
];

function requestErase({ id, group }: Segment): readonly Effect[] {
  const retiring: MemberRetiringMessage = { type: 'RETIRING', segment: id, group };
  return [send(CONTROL_PLANE_ID, retiring), arm('retire', RETIRE_RETRY_US, signal('RETIRE_AGAIN'))];
}

/** Erases a segment that is no longer needed, and notifies its storage node. */
export function eraseSegment(segment: Segment): RuleResult<Segment> {
  const erased: SegmentErasedMessage = { type: 'GONE', segment: segment.id };
  const [next, effects] = onSegmentLost(segment);
  return [next, [...effects, send(segment.host, erased)]];
}

/** Discards all of the segment's data and timers, as when its disk is lost. */
export function onSegmentLost(segment: Segment): RuleResult<Segment> {
  return [clearSegment(segment), [disarm('*'), segmentStateNote(segment, 'absent')]];
}
