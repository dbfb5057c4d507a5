import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import {
  findSlotAssignment,
  initialMembership,
  isFullSegment,
  type Membership,
  membersOf,
  readQuorumOf,
  writeQuorumOf,
} from '../../../sim/aurora/volume/membership.ts';
import {
  beginQuorumChange,
  beginReplacement,
  cancelQuorumChange,
  cancelReplacement,
  completeQuorumChange,
  completeReplacement,
  setHydrationProgress,
} from '../../../sim/aurora/volume/membership-steps.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import { effectiveQuorumModel, segmentKindOf } from '../../../sim/aurora/volume/quorum-model.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { InstancePlacement } from '../../../sim/aurora/volume/topology.ts';
import {
  type Az,
  azOfSlot,
  type HostId,
  hostOfSegment,
  INITIAL_WRITER_ID,
  replicaId,
  type SegmentId,
} from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { isUp } from '../../../status/components/nodes.ts';

/** The cluster settings that determine the members and quorums of each protection group. */
export type VolumeTopologyConfig = Pick<
  ClusterConfig,
  'hostsPerZone' | 'groups' | 'quorumModel' | 'mutations' | 'replicas'
> &
  InstancePlacement;

/**
 * An immutable snapshot of which segments and instances can respond, derived from the run's events.
 */
export interface VolumeStatus {
  readonly memberships: ReadonlyMap<GroupId, Membership>;
  /** Segments that are down, absent, or retired from their group. */
  readonly unavailable: ReadonlySet<SegmentId>;
  readonly isolated: ReadonlySet<HostId>;
  /** Segments with a simulated disk failure. */
  readonly failing: ReadonlySet<ActorId>;
  /** Groups for which the writer has reported a lost write quorum, whatever the cause. */
  readonly stuck: ReadonlySet<GroupId>;
  /** The instance that has the volume open for writing, or null if there is none. */
  readonly writer: ActorId | null;
  /** Instances that can serve reads. */
  readonly serving: ReadonlySet<ActorId>;
  /**
   * The zone that is being removed, or has been removed, from the volume's quorums. Null if there
   * is none.
   */
  readonly excludedZone: Az | null;
}

/** Returns the status at the start of a run, when all segments and instances are healthy. */
export function initialVolumeStatus(topology: VolumeTopologyConfig): VolumeStatus {
  const groups = Array.from({ length: topology.groups }, (_, group) => group);
  const replicas = Array.from({ length: topology.replicas }, (_, index) => replicaId(index));
  return {
    memberships: new Map(groups.map((group) => [group, initialMembership(topology, group)])),
    unavailable: new Set(),
    isolated: new Set(),
    failing: new Set(),
    stuck: new Set(),
    excludedZone: null,
    writer: INITIAL_WRITER_ID,
    serving: new Set([INITIAL_WRITER_ID, ...replicas]),
  };
}

/**
 * Derives the status from a cluster view. Pending quorum model changes are omitted, because the
 * view does not expose them.
 */
export function volumeStatusFromView(
  view: ClusterView,
  topology: VolumeTopologyConfig,
): VolumeStatus {
  const { groups, hosts, instances, control } = view;
  const segments = groups.flatMap((group) => group.segments);
  const running = instances.filter(isUp);
  return {
    memberships: new Map(groups.map((group) => [group.id, membershipFromView(group, topology)])),
    unavailable: new Set(segments.flatMap(({ id, state }) => (isUnavailable(state) ? [id] : []))),
    isolated: new Set(hosts.flatMap(({ id, isolated }) => (isolated ? [id] : []))),
    failing: new Set(
      segments.flatMap(({ id, simulated }) => (simulated === 'disk-failure' ? [id] : [])),
    ),
    stuck: new Set(),
    writer: running.find(({ role }) => role === 'writer')?.id ?? null,
    serving: new Set(running.map(({ id }) => id)),
    excludedZone: control.withoutZone,
  };
}

function membershipFromView(
  { id, membershipEpoch, places }: GroupView,
  topology: VolumeTopologyConfig,
): Membership {
  const away = places.flatMap(({ slot, struck }) => (struck ? [slot] : []));
  const model =
    away.length > 0 ? '3/4' : effectiveQuorumModel(topology.quorumModel, topology.mutations);
  return {
    ...initialMembership(topology, id),
    epoch: membershipEpoch,
    model,
    away,
    places: places.map(({ slot, segment, replacement }) => ({
      slot,
      kind: segmentKindOf(model, slot),
      member: segment,
      replacement: replacement && {
        segment: replacement.segment,
        reason: 'suspected',
        joinedAt: null,
        hydrated: replacement.hydrated,
      },
    })),
  };
}

/**
 * Returns the status after an event. Returns the same object if the event does not affect the
 * status.
 */
export function volumeStatusAfterEvent(
  before: VolumeStatus,
  { envelope, notes }: AuroraEvent,
  topology: VolumeTopologyConfig,
) {
  let after = before;
  if (envelope.type === 'EXTENDED_LOSS') after = { ...after, excludedZone: envelope.message.az };
  for (const note of notes) after = applyNote(after, note, topology);
  return after;
}

function applyNote(
  before: VolumeStatus,
  note: AuroraNote,
  topology: VolumeTopologyConfig,
): VolumeStatus {
  switch (note.type) {
    case 'segment-state':
      return withSetMember(before, 'unavailable', note.segment, isUnavailable(note.state));
    case 'node':
      return applyNodeNote(before, note);
    case 'simulated-fault':
      return { ...before, failing: new Set(note.failing) };
    case 'membership':
      return withMembership(before, note.group, (membership) =>
        applyMembershipStep(membership, note, before.excludedZone),
      );
    case 'hydrated':
      return withMembership(before, note.group, (membership) => applyHydration(membership, note));
    case 'group-founded':
      return withMembership(before, note.group, () => initialMembership(topology, note.group));
    case 'write-quorum-lost':
      return withSetMember(before, 'stuck', note.group, true);
    case 'write-quorum-regained':
      return withSetMember(before, 'stuck', note.group, false);
    default:
      return applyInstanceNote(before, note);
  }
}

const isUnavailable = (state: string): boolean =>
  state === 'down' || state === 'absent' || state === 'retired';

function applyNodeNote(before: VolumeStatus, { host, state }: NoteOf<'node'>): VolumeStatus {
  if (state !== 'isolated' && state !== 'connected') return before;
  return withSetMember(before, 'isolated', host, state === 'isolated');
}

function applyInstanceNote(before: VolumeStatus, note: AuroraNote): VolumeStatus {
  switch (note.type) {
    case 'instance':
      return isUp(note)
        ? withSetMember(before, 'serving', note.instance, true)
        : withoutInstance(before, note.instance);
    case 'fenced':
    case 'recovery':
      return withoutInstance(before, note.instance);
    case 'epoch-raised':
      // Storage rejects the previous epoch's writer from this point on.
      return { ...before, writer: null };
    case 'volume-opened':
      return {
        ...withSetMember(before, 'serving', note.instance, true),
        writer: note.instance,
        stuck: new Set(),
      };
    default:
      return before;
  }
}

function withoutInstance(before: VolumeStatus, instance: ActorId): VolumeStatus {
  const after = withSetMember(before, 'serving', instance, false);
  return after.writer === instance ? { ...after, writer: null } : after;
}

type SetName = 'unavailable' | 'isolated' | 'stuck' | 'serving';
type MemberOf<N extends SetName> = VolumeStatus[N] extends ReadonlySet<infer M> ? M : never;

function withSetMember<N extends SetName>(
  before: VolumeStatus,
  name: N,
  member: MemberOf<N>,
  on: boolean,
): VolumeStatus {
  const set = before[name] as ReadonlySet<MemberOf<N>>;
  if (set.has(member) === on) return before;
  const next = new Set(set);
  if (on) next.add(member);
  else next.delete(member);
  return { ...before, [name]: next };
}

function withMembership(
  before: VolumeStatus,
  group: GroupId,
  step: (membership: Membership | undefined) => Membership | undefined,
): VolumeStatus {
  const next = step(before.memberships.get(group));
  if (next === undefined) return before;
  return { ...before, memberships: new Map(before.memberships).set(group, next) };
}

function applyHydration(
  membership: Membership | undefined,
  { segment, joinedAt }: NoteOf<'hydrated'>,
) {
  const assignment = membership && findSlotAssignment(membership, segment);
  return (
    membership &&
    assignment &&
    setHydrationProgress(membership, assignment.slot, { joinedAt, hydrated: true })
  );
}

/** Applies a membership change, using the same transition functions as the control plane. */
function applyMembershipStep(
  membership: Membership | undefined,
  { step, subject, instead }: NoteOf<'membership'>,
  awayZone: Az | null,
): Membership | undefined {
  if (membership === undefined) return undefined;
  const away = membership.places.flatMap(({ slot }) => (azOfSlot(slot) === awayZone ? [slot] : []));
  switch (step) {
    case 'leaving the zone':
      return beginQuorumChange(membership, { model: '3/4', away });
    case 'returning to the zone':
      return beginQuorumChange(membership, { model: '4/6', away: [] });
    case 'without the zone':
    case 'with the zone':
      return completeQuorumChange(membership);
    case 'keeping the zone':
      return cancelQuorumChange(membership);
    default:
      return applyReplacementStep(membership, step, subject, instead);
  }
}

function applyReplacementStep(
  membership: Membership,
  step: 'added' | 'forward' | 'back',
  subject: SegmentId | null,
  instead: SegmentId | null,
): Membership | undefined {
  const assignment =
    (subject && findSlotAssignment(membership, subject)) ??
    (instead && findSlotAssignment(membership, instead));
  if (!assignment || subject === null) return undefined;
  if (step === 'added') return beginReplacement(membership, assignment.slot, subject, 'suspected');
  return step === 'forward'
    ? completeReplacement(membership, assignment.slot)
    : cancelReplacement(membership, assignment.slot);
}

/**
 * The availability of reads or writes:
 * - `available`: they can proceed.
 * - `blocked`: they are blocked until a failed component recovers.
 * - `lost`: for writes, a group has no read quorum, so the durable point cannot be determined. For
 *   reads, a group has no reachable full segment.
 */
export type AvailabilityLevel = 'available' | 'blocked' | 'lost';

/** The availability of the whole volume, which is that of its least available group. */
export interface VolumeAvailability {
  readonly writes: AvailabilityLevel;
  readonly reads: AvailabilityLevel;
  /** The group with the fewest reachable segments, or null if every segment is reachable. */
  readonly worst: {
    readonly group: GroupId;
    readonly healthy: number;
    readonly copies: number;
  } | null;
  /**
   * The cause of blocked writes apart from segment health: there is no writer, or the writer
   * receives too few acks. Null if neither applies.
   */
  readonly stallReason: 'no writer' | 'too few acks' | null;
}

const SEVERITY: Readonly<Record<AvailabilityLevel, number>> = { available: 0, blocked: 1, lost: 2 };
const worseLevel = (a: AvailabilityLevel, b: AvailabilityLevel): AvailabilityLevel =>
  SEVERITY[a] >= SEVERITY[b] ? a : b;

/** Computes the volume's read and write availability from its status. */
export function computeAvailability(
  status: VolumeStatus,
  { hostsPerZone }: VolumeTopologyConfig,
): VolumeAvailability {
  const isReachable = (id: SegmentId): boolean =>
    !status.unavailable.has(id) &&
    !status.failing.has(id) &&
    !status.isolated.has(hostOfSegment(hostsPerZone, id));
  let writes: AvailabilityLevel =
    status.writer === null || status.stuck.size > 0 ? 'blocked' : 'available';
  let reads: AvailabilityLevel = status.serving.size === 0 ? 'blocked' : 'available';
  let worst: VolumeAvailability['worst'] = null;
  for (const membership of status.memberships.values()) {
    const group = groupAvailability(membership, isReachable);
    writes = worseLevel(writes, group.writes);
    reads = worseLevel(reads, group.reads);
    if (group.healthy < group.copies && (worst === null || group.healthy < worst.healthy))
      worst = { group: membership.group, healthy: group.healthy, copies: group.copies };
  }
  return { writes, reads, worst, stallReason: writeStallReason(status) };
}

function writeStallReason({ writer, stuck }: VolumeStatus): VolumeAvailability['stallReason'] {
  if (writer === null) return 'no writer';
  return stuck.size > 0 ? 'too few acks' : null;
}

function groupAvailability(membership: Membership, isReachable: (id: SegmentId) => boolean) {
  const { places, away } = membership;
  const included = places.filter(({ slot }) => !away.includes(slot));
  const healthy = included.filter(
    ({ member, replacement }) =>
      isReachable(member) || (replacement?.hydrated === true && isReachable(replacement.segment)),
  ).length;
  const readable = membersOf(membership).some(
    (id) => isFullSegment(membership, id) && isReachable(id),
  );
  const hasWriteQuorum = satisfiesQuorum(writeQuorumOf(membership), isReachable);
  const hasReadQuorum = satisfiesQuorum(readQuorumOf(membership), isReachable);
  const writes: AvailabilityLevel = hasWriteQuorum
    ? 'available'
    : hasReadQuorum
      ? 'blocked'
      : 'lost';
  return {
    healthy,
    copies: included.length,
    writes,
    reads: readable ? ('available' as const) : ('lost' as const),
  };
}
