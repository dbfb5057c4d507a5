import { type ActorId, type Effect, NO_EFFECTS, send } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ReadRefusedMessage } from '../messages/messages.ts';
import type { MembershipMessage, MembershipRequest } from '../messages/messages-membership.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { type Epochs, INITIAL_EPOCHS } from '../volume/epochs.ts';
import { isNewerMembership, type Membership, membersOf } from '../volume/membership.ts';
import {
  type Az,
  type HostId,
  hostOfSegment,
  type InstancePlacement,
  parseSegmentId,
  type SegmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../volume/topology.ts';
import type { PendingPageRead, ReadOverdueMessage } from './page-fetch.ts';

type PlacementSettings = Pick<ClusterConfig, 'hostsPerZone' | 'placement'> & InstancePlacement;

/**
 * An instance's view of a protection group's members. `hosts` and `latencyUs` are parallel to
 * `members`.
 */
export interface GroupRouting {
  readonly membership: Membership;
  readonly members: readonly SegmentId[];
  readonly hosts: readonly HostId[];
  /** The smoothed page read latency of each member (SIGMOD'18 §3.1). */
  readonly latencyUs: readonly Micros[];
  /** The epochs sent with every request to the group. All requests share this object. */
  readonly epochs: Epochs;
}

/** The part of a group's routing that a segment has too. */
type KnownMembership = Pick<GroupRouting, 'membership' | 'epochs'>;

/**
 * Returns the routing for a new membership, keeping the latency estimates of the members that
 * remain.
 */
function withMembership(routing: GroupRouting, membership: Membership, zone: Az): GroupRouting {
  const members = membersOf(membership);
  const oldIndexes = members.map((id) => routing.members.indexOf(id));
  const hosts = members.map(
    (id, i) => parseSegmentId(id).host ?? routing.hosts[oldIndexes[i] ?? -1] ?? '',
  );
  const latencyUs = hosts.map(
    (host, i) => routing.latencyUs[oldIndexes[i] ?? -1] ?? initialLatencyUs(host, zone),
  );
  const epochs = { ...routing.epochs, membership: membership.epoch };
  return { membership, members, hosts, latencyUs, epochs };
}

const initialLatencyUs = (host: HostId, zone: Az): Micros =>
  zoneOfHost(host) === zone ? SAME_ZONE_US : OTHER_ZONE_US;

/** Initial estimates of page read latency, used until a read has been measured. */
const SAME_ZONE_US = 450;
const OTHER_ZONE_US = 1_150;

/**
 * Creates an instance's initial routing for a protection group, estimating each member's latency
 * from its zone.
 */
export function createGroupRouting(
  membership: Membership,
  instance: ActorId,
  settings: PlacementSettings,
): GroupRouting {
  const members = membersOf(membership);
  const hosts = members.map((id) => hostOfSegment(settings, id));
  const zone = zoneOfInstance(instance, settings);
  const latencyUs = hosts.map((host) => initialLatencyUs(host, zone));
  const epochs =
    membership.epoch === 1 ? INITIAL_EPOCHS : { ...INITIAL_EPOCHS, membership: membership.epoch };
  return { membership, members, hosts, latencyUs, epochs };
}

/**
 * If a segment refused a read and reported newer epochs, requests the current membership from it
 * (SIGMOD'18 §4.1).
 */
export function refreshMembershipOnRefusal(
  routing: GroupRouting | undefined,
  message: ReadRefusedMessage | ReadOverdueMessage,
): readonly Effect[] {
  if (routing === undefined || message.type !== 'READ_REFUSED') return NO_EFFECTS;
  return requestMembershipIfStale(routing, message.segment, message.epochs);
}

export function requestMembershipIfStale(
  { membership: { group }, epochs }: KnownMembership,
  peer: ActorId,
  peerEpochs: Epochs,
): readonly Effect[] {
  if (peerEpochs.membership <= epochs.membership && peerEpochs.geometry <= epochs.geometry)
    return NO_EFFECTS;
  const request: MembershipRequest = { type: 'ASK_MEMBERSHIP', group };
  return [send(peer, request)];
}

export function sendKnownMembership({ membership, epochs }: KnownMembership, to: ActorId): Effect {
  const { geometry, volume } = epochs;
  const reply: MembershipMessage = { type: 'MEMBERSHIP', membership, geometry, volume };
  return send(to, reply);
}

export const isNewerMembershipOrGeometry = (
  routing: GroupRouting,
  { membership, geometry }: MembershipMessage,
): boolean =>
  isNewerMembership(membership, routing.membership) || geometry > routing.epochs.geometry;

/**
 * Returns the routing updated with the message's membership and geometry epoch, where they are
 * newer.
 */
export function applyMembershipUpdate(
  routing: GroupRouting,
  { membership, geometry }: MembershipMessage,
  instance: ActorId,
  settings: PlacementSettings,
): GroupRouting {
  const newer = isNewerMembership(membership, routing.membership);
  const next = newer
    ? withMembership(routing, membership, zoneOfInstance(instance, settings))
    : routing;
  const epochs = { ...next.epochs, geometry: Math.max(geometry, next.epochs.geometry) };
  return { ...next, epochs };
}

/**
 * Returns the group's latency estimates after a read from `segment` has completed or timed out. An
 * estimate is an exponentially weighted moving average, in which a new sample has a weight of 1/8.
 */
export function latenciesAfterRead(
  { members, latencyUs }: GroupRouting,
  read: PendingPageRead,
  segment: SegmentId,
  atUs: Micros,
): readonly Micros[] {
  const attempt = read.attempts.find((each) => each.segment === segment);
  const index = members.indexOf(segment);
  if (attempt === undefined || index < 0) return latencyUs;
  return latencyUs.with(index, Math.floor((7 * (latencyUs[index] ?? 0) + atUs - attempt.atUs) / 8));
}
