import { worstFaultAffecting } from '../cluster/injected-faults.ts';
import type { WriteBatchMessage } from '../messages/messages.ts';
import { hydrationPercent } from '../storage/segment-hydrate.ts';
import { formatQuorum, toMemberLetters } from '../volume/format-quorum.ts';
import {
  countSlotsWhere,
  findSlotAssignment,
  type Membership,
  readQuorumOf,
  shapeKey,
  writeQuorumOf,
} from '../volume/membership.ts';
import { minQuorumSize } from '../volume/quorum.ts';
import type { GroupId, LogRecord, LsnRange } from '../volume/record.ts';
import {
  type HostId,
  hostOfSegment,
  parseSegmentId,
  type SegmentId,
  zoneOfHost,
} from '../volume/topology.ts';
import type { WriterGroup } from '../writer/writer.ts';
import { hasLiveRecord } from './record-state.ts';
import type { GroupView, HostView, QuorumMeterView, SegmentView } from './view.ts';
import {
  getControlPlane,
  getSegmentTraits,
  getStorageNode,
  type SegmentTraits,
  type World,
} from './view-actors.ts';
import { corruptPageViews } from './view-backup.ts';
import { nextWriteView } from './view-groups.ts';
import { groupHealthOf } from './view-health.ts';
import { quorumSlotView, segmentStateOf } from './view-members.ts';

/** The maximum length of `SegmentView.recent`. */
const MAX_RECENT_LSNS = 12;

const HOST_STATES: Readonly<Record<string, HostView['state']>> = {
  down: 'down',
  restarting: 'restarting',
  lost: 'lost',
};

export function hostView(world: World, id: HostId): HostView {
  const { context, chart, state } = getStorageNode(world, id);
  const { isolated, slow, dropNext, blocked, injectedFaults } = world.network;
  const fault = worstFaultAffecting(injectedFaults, context.segments);
  const isSpared = (segment: SegmentId): boolean =>
    worstFaultAffecting(injectedFaults, [segment]).simulated !== 'disk-failure';
  return {
    id,
    az: zoneOfHost(id),
    state: HOST_STATES[state] ?? 'up',
    slow: slow.includes(id),
    isolated: isolated.includes(id),
    cutFrom: blocked.filter(({ from }) => from === id).map(({ to }) => to),
    dropNext: dropNext.includes(id),
    patching: getControlPlane(world).context.repair.patching?.current === id,
    diskQueue: context.queue.length,
    chart,
    segments: context.segments,
    ...fault,
    ...(fault.simulated === 'disk-failure' &&
      context.segments.some(isSpared) && { failsPartly: true }),
  };
}

function describeQuorums(membership: Membership) {
  const write = toMemberLetters(writeQuorumOf(membership));
  const read = toMemberLetters(readQuorumOf(membership));
  const needed = minQuorumSize(writeQuorumOf(membership));
  return { write, read, writeText: formatQuorum(write), readText: formatQuorum(read), needed };
}

/** Few groups of a large volume differ in their quorums or in their members' letters. */
const quorumDescriptions = new Map<string, ReturnType<typeof describeQuorums>>();

function quorumsOf(membership: Membership, segments: readonly SegmentView[]) {
  const key = shapeKey(membership) + segments.map(({ member }) => member);
  const description = quorumDescriptions.get(key) ?? describeQuorums(membership);
  quorumDescriptions.set(key, description);
  return description;
}

interface CachedGroupView {
  readonly view: GroupView;
  readonly network: World['network'];
  readonly activeWriter: string | undefined;
  readonly actors: readonly ReturnType<World['actor']>[];
}

const groupViewCache = new WeakMap<WriterGroup, CachedGroupView>();

/**
 * Returns the view of a protection group and its segments. An event changes few groups of a large
 * volume, so the others keep their previous view.
 */
export function groupView(
  world: World,
  group: WriterGroup,
  pending: World['pending'],
  activeWriter: string | undefined,
): GroupView {
  // A quorum change shows in the view before any of the group's actors has changed.
  if (getControlPlane(world).context.repair.quorumChange)
    return buildGroupView(world, group, pending, activeWriter);
  const { network } = world;
  const cached = groupViewCache.get(group);
  if (
    cached?.network === network &&
    cached.activeWriter === activeWriter &&
    group.members.every((id, index) => world.actor(id) === cached.actors[index])
  )
    return cached.view;
  const view = buildGroupView(world, group, pending, activeWriter);
  if (network.blocked.length === 0 && isAtRest(view)) {
    const actors = group.members.map((id) => world.actor(id));
    groupViewCache.set(group, { view, network, activeWriter, actors });
  }
  return view;
}

/** False if the view also depends on the clock, the control plane, or the messages in flight. */
const isAtRest = ({ places, segments, meter }: GroupView): boolean =>
  places.every(({ replacement }) => replacement === null) &&
  segments.every(({ percent }) => percent === null) &&
  !meter?.slots.some(({ state }) => state === 'sent' || state === 'missing');

function buildGroupView(
  world: World,
  group: WriterGroup,
  pending: World['pending'],
  activeWriter: string | undefined,
): GroupView {
  const { config } = world.network.cluster;
  const { members, membership } = group;
  const { injectedFaults } = world.network;
  const segments = members.map((id, index) => {
    const view = segmentView(world, group, id, index);
    return injectedFaults.length === 0
      ? view
      : { ...view, ...worstFaultAffecting(injectedFaults, [id]) };
  });
  const places = membership.places.map((place) => quorumSlotView(world, membership, place));
  const quorums = quorumsOf(membership, segments);
  const { writesOk, readsOk, copies, healthy, health, viaGossip } = groupHealthOf(
    world,
    group,
    segments,
    activeWriter,
  );
  return {
    id: group.id,
    pgcl: group.points.pgcl,
    tail: group.points.tail,
    write: quorums.write,
    read: quorums.read,
    writeText: quorums.writeText,
    readText: quorums.readText,
    writesOk,
    readsOk,
    membershipEpoch: membership.epoch,
    places,
    segments,
    copies,
    healthy,
    health,
    firstPage: group.id * config.pagesPerGroup,
    lastPage: (group.id + 1) * config.pagesPerGroup - 1,
    meter: quorumMeterView(world, group, segments, pending, quorums.needed),
    ...(viaGossip && { viaGossip }),
    ...nextWriteView(world, membership),
  };
}

const segmentViewCache = new WeakMap<SegmentTraits, SegmentView>();

function segmentView(world: World, group: WriterGroup, id: SegmentId, index: number): SegmentView {
  const { context: segment, chart, state: chartState } = getSegmentTraits(world, id);
  const ackedScl = group.points.scl[index] ?? 0;
  const state = segmentStateOf(id, chartState, group.membership);
  const percent = hydrationPercent(segment, world.position.timeUs);
  const cached = segmentViewCache.get(segment);
  const isCurrent =
    cached?.id === id &&
    cached.ackedScl === ackedScl &&
    cached.state === state &&
    cached.percent === percent;
  if (isCurrent) return cached;
  const host = hostOfSegment(world.network.cluster.config, id);
  // The segments that share their traits also share these lists.
  const { damage, ahead, recent, undoes, pages } = cached ?? listContents(segment);
  const { kind, scl, floor, log, aboveGap, stepCounts } = segment;
  const view: SegmentView = {
    id,
    group: group.id,
    slot: findSlotAssignment(group.membership, id)?.slot ?? 'a',
    member: parseSegmentId(id).member,
    host,
    az: zoneOfHost(host),
    chart,
    kind,
    epochs: segment.epochs,
    ranges: segment.ranges,
    pgmrpl: segment.pgmrpl,
    backedUpTo: segment.backup.upTo,
    damage,
    scl,
    floor,
    highest: aboveGap[aboveGap.length - 1]?.lsn ?? scl,
    ahead,
    recent,
    undoes,
    hotRecords: log.length + aboveGap.length,
    ackedScl,
    pages,
    steps: stepCounts,
    gossipKnown: segment.allCompleteTo,
    state,
    percent,
  };
  segmentViewCache.set(segment, view);
  return view;
}

function listContents(segment: SegmentTraits) {
  const recent = segment.log.slice(segment.log.length - MAX_RECENT_LSNS);
  return {
    damage: corruptPageViews(segment),
    ahead: contiguousLsnRanges(segment.aboveGap),
    recent: recent.map(({ lsn }) => lsn),
    undoes: recent.filter((record) => record.kind === 'clr').map(({ lsn }) => lsn),
    pages: changedPageViews(segment),
  };
}

function changedPageViews({ pages, firstPage }: SegmentTraits): SegmentView['pages'] {
  const views: SegmentView['pages'][number][] = [];
  pages.forEach(({ versions, headLsn, chainLength: chain }, i) => {
    if (versions.length > 1 || chain > 0)
      views.push({ page: firstPage + i, lsn: versions.at(-1)?.lsn ?? headLsn, chain });
  });
  return views;
}

/**
 * Groups records into ranges that are contiguous in the protection group's chain of back-pointers.
 */
function contiguousLsnRanges(records: readonly LogRecord[]): readonly LsnRange[] {
  const ranges: { first: number; last: number }[] = [];
  for (const { lsn, prevSegmentLsn } of records) {
    const current = ranges[ranges.length - 1];
    if (current !== undefined && current.last === prevSegmentLsn) current.last = lsn;
    else ranges.push({ first: lsn, last: lsn });
  }
  return ranges;
}

/**
 * Returns each segment's acknowledgment status for the latest record sent to the group, or null if
 * no record has been sent.
 */
function quorumMeterView(
  world: World,
  group: WriterGroup,
  segments: readonly SegmentView[],
  pending: World['pending'],
  needed: number,
): QuorumMeterView | null {
  const { boxcar, points } = group;
  const lsn = boxcar[0]?.prevSegmentLsn ?? points.tail;
  if (lsn <= world.network.cluster.firstLsn) return null;
  let awaiting: ReadonlySet<string> | undefined;
  const isSent = (id: SegmentId): boolean => {
    awaiting ??= segmentsAwaitingRecord(world, pending, group.id, lsn);
    return awaiting.has(id);
  };
  const slots = segments.map((segment) => ({
    slot: segment.slot,
    member: segment.member,
    host: segment.host,
    state: meterSlotState(segment, lsn, isSent),
  }));
  const acked = countSlotsWhere(
    group.membership,
    (id) => slots[group.members.indexOf(id)]?.state === 'acked',
  );
  return { lsn, slots, acked, needed, durable: points.pgcl >= lsn };
}

function meterSlotState(
  segment: SegmentView,
  lsn: number,
  isSent: (id: SegmentId) => boolean,
): QuorumMeterView['slots'][number]['state'] {
  if (segment.ackedScl >= lsn) return 'acked';
  if (segment.state === 'down') return 'down';
  if (hasLiveRecord(segment, lsn)) return 'stored';
  return isSent(segment.id) ? 'sent' : 'missing';
}

/** Returns the segments for which a batch containing `lsn` is in flight or queued for the disk. */
export function segmentsAwaitingRecord(
  world: World,
  pending: World['pending'],
  group: GroupId,
  lsn: number,
): ReadonlySet<string> {
  const awaiting = new Set<string>();
  for (const { message, to, lost } of pending)
    if (lost === null && message.type === 'WRITE' && containsRecord(message, group, lsn))
      awaiting.add(to);
  for (const host of world.network.cluster.hosts)
    for (const { request } of getStorageNode(world, host).context.queue)
      if (request.job.kind === 'write' && containsRecord(request.job.write, group, lsn))
        awaiting.add(request.segment);
  return awaiting;
}

const containsRecord = (write: WriteBatchMessage, group: GroupId, lsn: number): boolean =>
  write.group === group && write.records.some((record) => record.lsn === lsn);
