import { emptyPage } from '../../database/pages/page.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import { without } from '../cluster/network.ts';
import type {
  GeometryIs,
  GeometryRequest,
  Host,
  Hosted,
  NewGroup,
} from '../messages/messages-growth.ts';
import { note } from '../notes/note.ts';
import {
  firstMembership,
  type Membership,
  membersOf,
  placeOf,
  type QuorumPlace,
  writeSet,
} from '../volume/membership.ts';
import { satisfies } from '../volume/quorum.ts';
import { type HostId, partsOf, type SegmentId, zoneOfHost } from '../volume/topology.ts';
import { hostFor } from './control-hosts.ts';
import { reformNewGroup } from './control-reform.ts';
import { type Control, type Growth, growsOnQuorum } from './control-state.ts';
import { membershipIn, membershipsIn, withMembership } from './control-work.ts';

/** So long the hosts are given before others are asked (protocol choice). */
const GROW_AGAIN_US = 1_000_000;
/** Since engine 7 the first attempts follow each other this quickly, because a statement is waiting. */
export const QUICK_RETRY_US = 50_000;
const QUICK_RETRY_HOSTS = 12;

/** An instance wants to know the volume's geometry, or has filled what it knows of it. */
export function serveGeometryRequest(
  control: Control,
  { message, from }: Delivery<GeometryRequest>,
): RuleResult<Control> {
  const { groups } = control.repair;
  if (message.groups < groups) return [control, [geometry(control, from, message.groups)]];
  if (!message.full || control.growth !== null) return [control, []];
  return begin(control, from);
}

/** Somebody asks for one more group by hand. */
export const grow = (control: Control): RuleResult<Control> =>
  control.growth === null ? begin(control, null) : [control, []];

/** What was appended to the groups that an instance knows. */
function geometry(control: Control, to: ActorId, known: number): Effect {
  const { repair, geometryEpoch, settings } = control;
  const groups = membershipsIn(repair)
    .slice(known)
    .map((membership): NewGroup => ({ membership, lsn: settings.firstLsn }));
  const message: GeometryIs = { type: 'GEOMETRY', epoch: geometryEpoch, groups };
  return send(to, message);
}

/** Six hosts are chosen, two in each zone, those with the fewest segments first (SIGMOD'17 §2.2). */
function begin(control: Control, by: ActorId | null): RuleResult<Control> {
  const { groups } = control.repair;
  const { maxGroups } = control.settings;
  if (groups >= maxGroups)
    return [control, [note({ type: 'growth-refused', groups, limit: maxGroups })]];
  const membership = placed(control, firstMembership(control.repair.settings, groups), [], []);
  const growth: Growth = { group: groups, membership, hosted: [], tried: [], by };
  const effects: Effect[] = [note({ type: 'growth-asked', group: groups, by })];
  effects.push(...requestMissingSegments(control, growth));
  return [{ ...control, growth }, effects];
}

/** The membership with each place that is not `settled` on the best host that is left for it. */
function placed(
  control: Control,
  { group, places, ...rest }: Membership,
  settled: readonly SegmentId[],
  tried: readonly HostId[],
): Membership {
  const chosen: QuorumPlace[] = places.filter(({ member }) => settled.includes(member));
  for (const { slot, kind, member } of places) {
    if (settled.includes(member)) continue;
    const so = { group, places: chosen, ...rest };
    const host = hostFor(control.repair, so, { slot, tried });
    const id: SegmentId = host === null ? member : `${group}/${slot}@${host}`;
    chosen.push({ slot, kind, member: id, replacement: null });
  }
  const inOrder = chosen.toSorted((a, b) => (a.slot < b.slot ? -1 : 1));
  return { group, places: inOrder, ...rest };
}

const hostsOf = (membership: Membership): readonly HostId[] =>
  membersOf(membership).map((id) => partsOf(id).host ?? '');

/** Tells each host that has not answered which segment it is to carry. */
function requestMissingSegments(
  control: Control,
  { group, membership, hosted, tried }: Growth,
): readonly Effect[] {
  const isQuick = growsOnQuorum(control) && tried.length < QUICK_RETRY_HOSTS;
  const missing = membersOf(membership).filter((id) => !hosted.includes(id));
  return [
    arm('grow', isQuick ? QUICK_RETRY_US : GROW_AGAIN_US, signal('GROW_AGAIN')),
    note({ type: 'growth-placed', group, hosts: hostsOf(membership) }),
    ...orders(control, membership, control.geometryEpoch + 1, missing),
  ];
}

function orders(
  control: Control,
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
    const host: Host = { type: 'HOST', segment, founding };
    return send(partsOf(segment).host ?? '', host);
  });
}

/** True if a write quorum of the new group exists, and no missing member can be expected soon. */
function cannotWaitLonger(
  control: Control,
  { membership, hosted }: Growth,
  isHopeless: (host: HostId) => boolean,
): boolean {
  const isHosted = (id: SegmentId): boolean => hosted.includes(id);
  return (
    growsOnQuorum(control) &&
    satisfies(writeSet(membership), isHosted) &&
    membersOf(membership).every((id) => isHosted(id) || isHopeless(partsOf(id).host ?? ''))
  );
}

/** Asks again for members that were missing when their group was founded. They start empty and catch up by gossip. */
function retryLateMembers(control: Control): RuleResult<Control> {
  const membershipOf = (id: SegmentId) => membershipIn(control.repair, partsOf(id).group);
  const lateMembers = control.lateMembers.filter((id) => placeOf(membershipOf(id), id));
  const effects = lateMembers.flatMap((id) =>
    orders(control, membershipOf(id), control.geometryEpoch, [id]),
  );
  if (lateMembers.length > 0) effects.push(arm('grow', GROW_AGAIN_US, signal('GROW_AGAIN')));
  return [{ ...control, lateMembers }, effects];
}

/**
 * A segment of the new group is there; with the last of them the group exists. Words from before another
 * claimed the volume do not count: the writer of then could make records durable in the new group that
 * the recovery never asks for (protocol choice).
 */
export function hosted(control: Control, { message }: Delivery<Hosted>): RuleResult<Control> {
  const { growth } = control;
  const { segment, volume } = message;
  if (control.lateMembers.includes(segment))
    return [{ ...control, lateMembers: without(control.lateMembers, segment) }, []];
  if (volume !== control.volumeEpoch) return [control, []];
  if (growth === null || !membersOf(growth.membership).includes(segment)) return [control, []];
  if (growth.hosted.includes(segment)) return [control, []];
  const next: Growth = { ...growth, hosted: [...growth.hosted, segment] };
  const all = next.hosted.length === membersOf(growth.membership).length;
  const isEnough =
    all ||
    cannotWaitLonger(control, next, (host) => control.unavailableZones.includes(zoneOfHost(host)));
  return isEnough ? founded(control, next) : [{ ...control, growth: next }, []];
}

/**
 * Not all have answered: others of their zones are asked in their place. When none is left to ask, a write
 * quorum founds the group, so that writes survive the loss of a zone. Before engine 7 it waits for all members.
 */
export function growAgain(
  control: Control,
  _: Delivery<Signal<'GROW_AGAIN'>>,
): RuleResult<Control> {
  const { growth } = control;
  if (growth === null) return retryLateMembers(control);
  const isHosted = (id: SegmentId): boolean => growth.hosted.includes(id);
  const missing = membersOf(growth.membership).filter((id) => !isHosted(id));
  const tried = [...growth.tried, ...missing.map((id) => partsOf(id).host ?? '')];
  const membership = placed(control, growth.membership, growth.hosted, tried);
  const next: Growth = { ...growth, membership, tried };
  if (cannotWaitLonger(control, next, (host) => tried.includes(host)))
    return founded(control, growth);
  return [{ ...control, growth: next }, requestMissingSegments(control, next)];
}

/** The group exists from now on: the map is in the metadata, under the next geometry epoch. */
function founded(control: Control, growth: Growth): RuleResult<Control> {
  const { group, membership, by, hosted } = growth;
  const epoch = control.geometryEpoch + 1;
  const effects: Effect[] = [];
  const grown = { ...withMembership(control.repair, membership), groups: group + 1 };
  const repair = reformNewGroup(grown, group, effects);
  const lateMembers = [
    ...control.lateMembers,
    ...membersOf(membership).filter((id) => !hosted.includes(id)),
  ];
  const next: Control = { ...control, repair, geometryEpoch: epoch, growth: null, lateMembers };
  const recipients = new Set([control.writer, ...(by === null ? [] : [by])]);
  return [
    next,
    [
      lateMembers.length > 0 ? arm('grow', GROW_AGAIN_US, signal('GROW_AGAIN')) : disarm('grow'),
      note({ type: 'group-founded', group, epoch, segments: hosted.length }),
      ...[...recipients].map((id) => geometry(next, id, group)),
      ...effects,
    ],
  ];
}

/** The volume was claimed: whoever is there already has to promise to refuse the writer of before. */
export function growthReclaimed(control: Control): RuleResult<Control> {
  const { growth } = control;
  if (growth === null) return [control, []];
  const again: Growth = { ...growth, hosted: [] };
  return [{ ...control, growth: again }, requestMissingSegments(control, again)];
}
