import { emptyPage } from '../../database/pages/page.ts';
import { withoutItem } from '../../engine/containers/arrays.ts';
import {
  type ActorId,
  arm,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type {
  GeometryMessage,
  GeometryRequest,
  GrowRequest,
  HostSegmentRequest,
  NewGroupSpec,
  SegmentHostedMessage,
} from '../messages/messages-growth.ts';
import { note } from '../notes/note.ts';
import {
  findSlotAssignment,
  initialMembership,
  type Membership,
  membersOf,
  type SlotAssignment,
  writeQuorumOf,
} from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import { type HostId, parseSegmentId, type SegmentId, zoneOfHost } from '../volume/topology.ts';
import { chooseHostForSlot } from './control-hosts.ts';
import { applyQuorumChangeToNewGroup } from './control-quorum-change.ts';
import type { ControlRule } from './control-state.ts';
import {
  type ControlPlaneState,
  canCreateGroupOnQuorum,
  type VolumeGrowthState,
} from './control-state.ts';
import { currentMembership, currentMemberships, withMembership } from './repair-state.ts';

/**
 * How long to wait for hosts to create their segments before trying other hosts (protocol choice).
 */
const GROWTH_RETRY_US = 1_000_000;
/**
 * The shorter timeout for the first attempts, since a statement is waiting for the new group. Used
 * from engine version 7.
 */
export const GROWTH_QUICK_RETRY_US = 50_000;
const MAX_QUICK_RETRY_HOSTS = 12;
/** The minimum time between the starts of two queued groups (protocol choice). */
export const GROW_SPACING_US = 100_000;

/**
 * Sends an instance the protection groups that it is missing, or grows the volume if the instance
 * has filled all existing groups.
 */
export const onGeometryRequest: ControlRule<GeometryRequest> = (control, { message, from }) => {
  const { groups } = control.repair;
  if (message.groups < groups) return [control, [sendGeometry(control, from, message.groups)]];
  if (!message.full || control.growth !== null) return [control, []];
  return startGrowth(control, from);
};

/** Handles a user's request to add a protection group, or to queue several. */
export const onGrowRequest: ControlRule<GrowRequest> = (control, delivery) => {
  const { count } = delivery.message;
  if (!count) return control.growth === null ? startGrowth(control, null) : [control, []];
  const { groups, nextUs } = control.growthQueue;
  const growthQueue = { groups: groups + count, nextUs };
  return groups > 0
    ? [{ ...control, growthQueue }, []]
    : startQueuedGroup({ ...control, growthQueue }, delivery);
};

/** Starts the next queued group. If another one is being created, its commit rearms the timer. */
export const startQueuedGroup: ControlRule = (control, { atUs }) => {
  const { groups } = control.growthQueue;
  if (groups === 0 || control.growth !== null) return [control, []];
  const [next, effects] = startGrowth(control, null);
  const isRefused = next.growth === null;
  const growthQueue = { groups: isRefused ? 0 : groups - 1, nextUs: atUs + GROW_SPACING_US };
  return [{ ...next, growthQueue }, effects];
};

const armNextGroup = ({ growthQueue }: ControlPlaneState, atUs: Micros): readonly Effect[] =>
  growthQueue.groups > 0
    ? [arm('grow next', Math.max(0, growthQueue.nextUs - atUs), signal('GROW_NEXT'))]
    : [];

/** Sends an instance the protection groups after its first `knownGroups`. */
function sendGeometry(control: ControlPlaneState, to: ActorId, knownGroups: number): Effect {
  const { repair, geometryEpoch, settings } = control;
  const groups = currentMemberships(repair)
    .slice(knownGroups)
    .map((membership): NewGroupSpec => ({ membership, lsn: settings.firstLsn }));
  const message: GeometryMessage = { type: 'GEOMETRY', epoch: geometryEpoch, groups };
  return send(to, message);
}

/**
 * Starts creating a protection group on six hosts, two per zone, preferring hosts with the fewest
 * segments (SIGMOD'17 §2.2).
 */
function startGrowth(
  control: ControlPlaneState,
  requestedBy: ActorId | null,
): RuleResult<ControlPlaneState> {
  const { groups } = control.repair;
  const { maxGroups } = control.settings;
  if (groups >= maxGroups)
    return [control, [note({ type: 'growth-refused', groups, limit: maxGroups })]];
  const membership = placeSegments(
    control,
    initialMembership(control.repair.settings, groups),
    [],
    [],
  );
  const growth: VolumeGrowthState = {
    group: groups,
    membership,
    hosted: [],
    tried: [],
    requestedBy,
  };
  const effects: Effect[] = [note({ type: 'growth-asked', group: groups, by: requestedBy })];
  effects.push(...requestMissingSegments(control, growth));
  return [{ ...control, growth }, effects];
}

/**
 * Returns the membership with each slot that is not `confirmed` assigned to the best remaining
 * host.
 */
function placeSegments(
  control: ControlPlaneState,
  { group, places, ...rest }: Membership,
  confirmed: readonly SegmentId[],
  tried: readonly HostId[],
): Membership {
  const chosen: SlotAssignment[] = places.filter(({ member }) => confirmed.includes(member));
  for (const { slot, kind, member } of places) {
    if (confirmed.includes(member)) continue;
    const partial = { group, places: chosen, ...rest };
    const host = chooseHostForSlot(control.repair, partial, { slot, tried });
    const id: SegmentId = host === null ? member : `${group}/${slot}@${host}`;
    chosen.push({ slot, kind, member: id, replacement: null });
  }
  const inOrder = chosen.toSorted((a, b) => (a.slot < b.slot ? -1 : 1));
  return { group, places: inOrder, ...rest };
}

const hostsOf = (membership: Membership): readonly HostId[] =>
  membersOf(membership).map((id) => parseSegmentId(id).host ?? '');

/**
 * Sends a creation request for each segment that is not confirmed yet, and arms the retry timer.
 */
function requestMissingSegments(
  control: ControlPlaneState,
  { group, membership, hosted, tried }: VolumeGrowthState,
): readonly Effect[] {
  const isQuick = canCreateGroupOnQuorum(control) && tried.length < MAX_QUICK_RETRY_HOSTS;
  const missing = membersOf(membership).filter((id) => !hosted.includes(id));
  return [
    arm('grow', isQuick ? GROWTH_QUICK_RETRY_US : GROWTH_RETRY_US, signal('GROW_AGAIN')),
    note({ type: 'growth-placed', group, hosts: hostsOf(membership) }),
    ...sendHostRequests(control, membership, control.geometryEpoch + 1, missing),
  ];
}

function sendHostRequests(
  control: ControlPlaneState,
  membership: Membership,
  geometry: number,
  segments: readonly SegmentId[],
): readonly Effect[] {
  const { settings, volumeEpoch, ranges } = control;
  const { pagesPerGroup, firstLsn: lsn } = settings;
  const first = membership.group * pagesPerGroup;
  const pages = Array.from({ length: pagesPerGroup }, (_, i) => emptyPage(first + i));
  const epochs = { volume: volumeEpoch, membership: membership.epoch, geometry };
  const founding = { membership, lsn, epochs, ranges, pages };
  return segments.map((segment) => {
    const message: HostSegmentRequest = { type: 'HOST', segment, founding };
    return send(parseSegmentId(segment).host ?? '', message);
  });
}

/**
 * True if a write quorum of the new group's segments exists and all missing members are
 * unreachable.
 */
function shouldCreateOnQuorum(
  control: ControlPlaneState,
  { membership, hosted }: VolumeGrowthState,
  isUnreachable: (host: HostId) => boolean,
): boolean {
  const isHosted = (id: SegmentId): boolean => hosted.includes(id);
  return (
    canCreateGroupOnQuorum(control) &&
    satisfiesQuorum(writeQuorumOf(membership), isHosted) &&
    membersOf(membership).every(
      (id) => isHosted(id) || isUnreachable(parseSegmentId(id).host ?? ''),
    )
  );
}

/**
 * Resends creation requests for members that were missing when their group was created. They start
 * empty and catch up by gossip.
 */
function retryLateMembers(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const membershipOf = (id: SegmentId) =>
    currentMembership(control.repair, parseSegmentId(id).group);
  const lateMembers = control.lateMembers.filter((id) => findSlotAssignment(membershipOf(id), id));
  const effects = lateMembers.flatMap((id) =>
    sendHostRequests(control, membershipOf(id), control.geometryEpoch, [id]),
  );
  if (lateMembers.length > 0) effects.push(arm('grow', GROWTH_RETRY_US, signal('GROW_AGAIN')));
  return [{ ...control, lateMembers }, effects];
}

/**
 * Handles a host's confirmation that it created a segment, and commits the new group once enough
 * segments exist. Confirmations from an older volume epoch are ignored: the old writer could
 * otherwise make records durable in a group that recovery never reads (protocol choice).
 */
export const onSegmentHosted: ControlRule<SegmentHostedMessage> = (control, { message, atUs }) => {
  const { growth } = control;
  const { segment, volume } = message;
  if (control.lateMembers.includes(segment))
    return [{ ...control, lateMembers: withoutItem(control.lateMembers, segment) }, []];
  if (volume !== control.volumeEpoch) return [control, []];
  if (growth === null || !membersOf(growth.membership).includes(segment)) return [control, []];
  if (growth.hosted.includes(segment)) return [control, []];
  const next: VolumeGrowthState = { ...growth, hosted: [...growth.hosted, segment] };
  const allHosted = next.hosted.length === membersOf(growth.membership).length;
  const isEnough =
    allHosted ||
    shouldCreateOnQuorum(control, next, (host) =>
      control.unavailableZones.includes(zoneOfHost(host)),
    );
  return isEnough ? commitNewGroup(control, next, atUs) : [{ ...control, growth: next }, []];
};

/**
 * Handles the growth timeout by moving unconfirmed segments to other hosts in their zones. When no
 * hosts are left to try, creates the group with only a write quorum, so that writes survive the
 * loss of a zone. Engine versions before 7 wait for all members.
 */
export const retryGrowth: ControlRule<Signal<'GROW_AGAIN'>> = (control, { atUs }) => {
  const { growth } = control;
  if (growth === null) return retryLateMembers(control);
  const isHosted = (id: SegmentId): boolean => growth.hosted.includes(id);
  const missing = membersOf(growth.membership).filter((id) => !isHosted(id));
  const tried = [...growth.tried, ...missing.map((id) => parseSegmentId(id).host ?? '')];
  const membership = placeSegments(control, growth.membership, growth.hosted, tried);
  const next: VolumeGrowthState = { ...growth, membership, tried };
  if (shouldCreateOnQuorum(control, next, (host) => tried.includes(host)))
    return commitNewGroup(control, growth, atUs);
  return [{ ...control, growth: next }, requestMissingSegments(control, next)];
};

/**
 * Commits the new group's membership to the metadata under the next geometry epoch, and notifies
 * the writer.
 */
function commitNewGroup(
  control: ControlPlaneState,
  growth: VolumeGrowthState,
  atUs: Micros,
): RuleResult<ControlPlaneState> {
  const { group, membership, requestedBy, hosted } = growth;
  const epoch = control.geometryEpoch + 1;
  const effects: Effect[] = [];
  const grown = { ...withMembership(control.repair, membership), groups: group + 1 };
  const repair = applyQuorumChangeToNewGroup(grown, group, effects);
  const lateMembers = [
    ...control.lateMembers,
    ...membersOf(membership).filter((id) => !hosted.includes(id)),
  ];
  const { groups, nextUs } = control.growthQueue;
  const queued = Math.min(groups, control.settings.maxGroups - repair.groups);
  const next: ControlPlaneState = {
    ...control,
    repair,
    geometryEpoch: epoch,
    growth: null,
    growthQueue: { groups: queued, nextUs: Math.max(nextUs, requestedBy === null ? atUs : 0) },
    lateMembers,
  };
  const recipients = new Set([control.writer, ...(requestedBy === null ? [] : [requestedBy])]);
  return [
    next,
    [
      lateMembers.length > 0 ? arm('grow', GROWTH_RETRY_US, signal('GROW_AGAIN')) : disarm('grow'),
      note({
        type: 'group-founded',
        group,
        epoch,
        segments: hosted.length,
        ...(queued > 0 && { queued }),
      }),
      ...[...recipients].map((id) => sendGeometry(next, id, group)),
      ...effects,
      ...armNextGroup(next, atUs),
    ],
  ];
}

/**
 * Repeats all creation requests after the volume epoch changes, because existing segments must
 * accept the new epoch in order to fence the old writer.
 */
export function restartGrowthInNewEpoch(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const { growth } = control;
  if (growth === null) return [control, []];
  const restarted: VolumeGrowthState = { ...growth, hosted: [] };
  return [{ ...control, growth: restarted }, requestMissingSegments(control, restarted)];
}

/**
 * Discards a lost host's confirmations for the group being created, so that the next retry places
 * its segment on another host.
 */
export const removeHostFromGrowth = (
  growth: VolumeGrowthState | null,
  host: HostId,
): VolumeGrowthState | null =>
  growth && { ...growth, hosted: growth.hosted.filter((id) => parseSegmentId(id).host !== host) };

/**
 * Stops retrying segment creation on a lost host. The lost segment may already have acknowledged
 * records, so recreating it empty under the same ID would be unsafe.
 */
export function forgetLostHost(control: ControlPlaneState, host: HostId): ControlPlaneState {
  if (!canCreateGroupOnQuorum(control)) return control;
  const lateMembers = control.lateMembers.filter((id) => parseSegmentId(id).host !== host);
  return { ...control, lateMembers, growth: removeHostFromGrowth(control.growth, host) };
}

/** Rearms the growth's timers after a control plane outage. */
export function resumeGrowthTimers(control: ControlPlaneState, atUs: Micros): readonly Effect[] {
  const isCreating = control.growth !== null || control.lateMembers.length > 0;
  return [
    ...(isCreating ? [arm('grow', 0, signal('GROW_AGAIN'))] : []),
    ...armNextGroup(control, atUs),
  ];
}
