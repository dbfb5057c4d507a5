import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { StaleEpochRefusal } from '../messages/messages.ts';
import type {
  MemberRetiringMessage,
  MembershipMessage,
  MembershipRecordedMessage,
  MembershipRequest,
  SegmentErasedMessage,
} from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { Epochs } from '../volume/epochs.ts';
import { findSlotAssignment, isNewerMembership, type Membership } from '../volume/membership.ts';
import { CONTROL_PLANE_ID, type SegmentId } from '../volume/topology.ts';
import { clearSegment, cloneSegment, peersOf, type Segment } from './segment.ts';
import { scheduleGossipIfNeeded } from './segment-background.ts';

/** A replaced member asks again after this long whether it may erase what it holds. */
const RETIRE_RETRY_US = 1_000_000;

/** Whether a segment has what it says it has: base pages, or for a tail the log above a floor. */
export const hasBasePages = ({ hydration, scl }: Segment): boolean => hydration === null && scl > 0;

/**
 * Who keeps the group, from now on (SIGMOD'18 §4.1). The newest epoch counts, whoever brings it, because
 * the control plane has decided it before it told anybody; it gets to know that it is recorded. The
 * volume epoch that comes with it is a promise as in recovery: a writer of before cannot use what was
 * decided after it was replaced (protocol choice).
 */
export function onSegmentMembership(
  segment: Segment,
  { message, from }: Delivery<MembershipMessage>,
): RuleResult<Segment> {
  const effects: Effect[] = [];
  const next = applyMembership(segment, message, effects);
  if (from === CONTROL_PLANE_ID) effects.push(send(CONTROL_PLANE_ID, membershipReportOf(next)));
  return [next, effects];
}

/** A new member that has caught up says so unasked: else it would count only after the control plane's next round. */
export function reportIfReplacement(segment: Segment): readonly Effect[] {
  const { membership, id, maintenance } = segment;
  const isNew = findSlotAssignment(membership, id)?.replacement?.segment === id;
  return isNew && engineHasRule(maintenance.engine, 'repair waits for no round')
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

/** The others of the group may be others now; what is known of those who stay, stays. */
function updatePeers(segment: Mutable<Segment>, membership: Membership): void {
  const { id, peers, peerScl, epochs } = segment;
  const sclByPeer = new Map(peers.map((peer, i) => [peer, peerScl[i] ?? 0]));
  segment.membership = membership;
  segment.epochs = { ...epochs, membership: membership.epoch };
  segment.peers = peersOf(membership, id);
  segment.peerScl = segment.peers.map((peer) => sclByPeer.get(peer) ?? 0);
}

/** A member from now on: what was written since it was filled went to others, so it asks them all. */
function onBecameMember(segment: Mutable<Segment>, effects: Effect[]): void {
  if (segment.hydration !== null) return;
  segment.peerScl = segment.peers.map(() => 0);
  segment.allCompleteTo = 0;
  segment.idleTicks = 0;
  scheduleGossipIfNeeded(segment, effects);
}

/** Somebody knows a newer membership: it is asked for it, with one more message. */
export function requestMembershipIfNewer(
  { epochs, group }: Segment,
  from: string,
  presented: Epochs,
): readonly Effect[] {
  if (presented.membership <= epochs.membership && presented.geometry <= epochs.geometry)
    return NO_EFFECTS;
  const request: MembershipRequest = { type: 'ASK_MEMBERSHIP', group };
  return [send(from, request)];
}

/** A peer refused this segment for an old membership: it asks that peer for the present one. */
export function onRefusedByPeer(
  segment: Segment,
  { message, from }: Delivery<StaleEpochRefusal>,
): RuleResult<Segment> {
  return [segment, requestMembershipIfNewer(segment, from, message.epochs)];
}

/** Tells whoever asks who keeps the group. */
export function replyWithMembership(
  segment: Segment,
  { from }: Delivery<MembershipRequest>,
): RuleResult<Segment> {
  const { membership, epochs } = segment;
  const { geometry, volume } = epochs;
  const reply: MembershipMessage = { type: 'MEMBERSHIP', membership, geometry, volume };
  return [segment, [send(from, reply)]];
}

/** Others keep the group now: this copy serves nobody, and waits for leave to go (SIGMOD'18 §4.1). */
export function retireSegment(segment: Segment): RuleResult<Segment> {
  const { id } = segment;
  return [
    segment,
    [note({ type: 'segment-state', segment: id, state: 'retired' }), ...requestErase(segment)],
  ];
}

/** Asks again, or for the first time after a restart. */
export const retryEraseRequest = (segment: Segment): RuleResult<Segment> => [
  segment,
  requestErase(segment),
];

function requestErase({ id, group }: Segment): readonly Effect[] {
  const retiring: MemberRetiringMessage = { type: 'RETIRING', segment: id, group };
  return [send(CONTROL_PLANE_ID, retiring), arm('retire', RETIRE_RETRY_US, signal('RETIRE_AGAIN'))];
}

/** Nobody needs this copy any more: its room is free. */
export function eraseSegment(segment: Segment): RuleResult<Segment> {
  const erased: SegmentErasedMessage = { type: 'GONE', segment: segment.id };
  const [next, effects] = onSegmentLost(segment);
  return [next, [...effects, send(segment.host, erased)]];
}

/** The disk is gone with everything on it. */
export function onSegmentLost(segment: Segment): RuleResult<Segment> {
  const { id } = segment;
  return [
    clearSegment(segment),
    [disarm('*'), note({ type: 'segment-state', segment: id, state: 'absent' })],
  ];
}
