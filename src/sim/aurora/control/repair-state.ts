import type { Lsn } from '../../database/ids.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { RepairRoundMessage } from '../messages/messages-membership.ts';
import type { ClusterConfig } from '../settings/config.ts';
import {
  initialMembership,
  type Membership,
  type QuorumChange,
  type ReplaceReason,
} from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import type { Az, HostId, SegmentId, Slot } from '../volume/topology.ts';

/** What the control plane has to know of the cluster to repair it. */
export type RepairSettings = Pick<
  ClusterConfig,
  | 'engine'
  | 'quorumModel'
  | 'pgclRule'
  | 'mutations'
  | 'hostsPerZone'
  | 'segmentBytes'
  | 'copyMbps'
  | 'repairRoundUs'
>;

/** A member that is to be replaced: the look-out for a host, then the change itself. */
export interface PendingReplacement {
  readonly slot: Slot;
  readonly segment: SegmentId;
  readonly reason: ReplaceReason;
  /** The number that the new member is called after; null before one was given. */
  readonly memberNumber: number | null;
  /** The new member, once a host has been asked to carry it. */
  readonly candidate: SegmentId | null;
  /** The candidate has begun to copy. */
  readonly joined: boolean;
  /** The candidate has been written into the membership. */
  readonly added: boolean;
  /** Hosts that were asked and did not answer. */
  readonly tried: readonly HostId[];
  /** The member acknowledges again. */
  readonly isResponding: boolean;
  /** Rounds since the candidate was last heard of. */
  readonly silentRounds: number;
  /** Rounds since it was wanted. */
  readonly waitedRounds: number;
  /** What the member had said by then: it may have been lost since. */
  readonly priorReport: MemberReport | null;
}

/** What a member said when it recorded the present epoch, or later. */
export interface MemberReport {
  readonly segment: SegmentId;
  readonly scl: Lsn;
  readonly highest: Lsn;
  readonly hasBasePages: boolean;
}

/** One group that is being changed. Part of the metadata: it outlives an outage of the control plane. */
export interface GroupRepairWork {
  readonly group: GroupId;
  readonly replacements: readonly PendingReplacement[];
  readonly quorumChange: QuorumChange | null;
  /** By members that have recorded the present epoch. */
  readonly reports: readonly MemberReport[];
  /** Enough of them that no older epoch can have a write quorum any more. */
  readonly recorded: boolean;
  /** A write quorum of them. */
  readonly hasWriteQuorum: boolean;
  /** The membership before the present one, until it is known what was durable under it. */
  readonly priorMembership: Membership | null;
  /** No more than this was durable when the present epoch began. */
  readonly durableBound: Lsn;
  /** Rounds since the present epoch began. */
  readonly rounds: number;
  /** Members that take part no more, and have not been told yet that they may erase what they hold. */
  readonly retired: readonly SegmentId[];
}

/** A zone that is given up for long, or is to be. */
export interface ZoneQuorumChange {
  readonly az: Az;
  readonly goal: 'given up' | 'taken back';
  readonly done: boolean;
}

/** A fleet being patched, one host at a time. */
interface FleetPatchState {
  readonly queue: readonly HostId[];
  /** The host that is away now. */
  readonly current: HostId | null;
  readonly sinceUs: number;
}

/** What the control plane knows of who keeps what. */
export interface RepairState {
  readonly settings: RepairSettings;
  readonly groups: number;
  /** Memberships that are not those their groups began with. */
  readonly memberships: ReadonlyMap<GroupId, Membership>;
  readonly groupWork: readonly GroupRepairWork[];
  readonly quorumChange: ZoneQuorumChange | null;
  readonly patching: FleetPatchState | null;
  /** Hosts that will not come back, and whose segments have not been looked after yet. */
  readonly lostHosts: readonly HostId[];
}

/** A control plane that changes nothing: every group has the members it began with. */
export const newRepairState = (settings: RepairSettings, groups: number): RepairState => ({
  settings,
  groups,
  memberships: new Map(),
  groupWork: [],
  quorumChange: null,
  patching: null,
  lostHosts: [],
});

/** Who keeps a group, by the metadata service. */
export const currentMembership = (
  { memberships, settings }: RepairState,
  group: GroupId,
): Membership => memberships.get(group) ?? initialMembership(settings, group);

/** Who keeps each group, in order. */
export const currentMemberships = (repair: RepairState): readonly Membership[] =>
  Array.from({ length: repair.groups }, (_, group) => currentMembership(repair, group));

/** What goes on in a group; undefined when nothing does. */
export const findRepairWork = (
  { groupWork }: RepairState,
  group: GroupId,
): GroupRepairWork | undefined => groupWork.find((work) => work.group === group);

/** Work in a group that has only begun: its present epoch is recorded, nobody is wanted. */
export const newRepairWork = (group: GroupId): GroupRepairWork => ({
  group,
  replacements: [],
  quorumChange: null,
  reports: [],
  recorded: true,
  hasWriteQuorum: true,
  priorMembership: null,
  durableBound: 0,
  rounds: 0,
  retired: [],
});

/** The repair with one group's work changed, begun, or, when nothing is left of it, taken away. */
export function withRepairWork(repair: RepairState, work: GroupRepairWork): RepairState {
  const exists = repair.groupWork.some(({ group }) => group === work.group);
  const groupWork = exists
    ? repair.groupWork.map((each) => (each.group === work.group ? work : each))
    : [...repair.groupWork, work];
  return { ...repair, groupWork };
}

/** What is wanted in a group, with `updated` in the place of what was wanted at the same slot. */
export const updatePendingReplacements = (
  { replacements }: GroupRepairWork,
  updated: PendingReplacement,
): readonly PendingReplacement[] =>
  replacements.map((each) => (each.slot === updated.slot ? updated : each));

/** The repair with one wanted member of a group changed. */
export const withPendingReplacement = (
  repair: RepairState,
  work: GroupRepairWork,
  pending: PendingReplacement,
): RepairState =>
  withRepairWork(repair, { ...work, replacements: updatePendingReplacements(work, pending) });

/** The repair once a group's work is over. */
export const withoutRepairWork = (repair: RepairState, group: GroupId): RepairState => ({
  ...repair,
  groupWork: repair.groupWork.filter((work) => work.group !== group),
});

/** The repair with the membership of a group that is in force from now on. */
export const withMembership = (repair: RepairState, membership: Membership): RepairState => ({
  ...repair,
  memberships: new Map(repair.memberships).set(membership.group, membership),
});

/** Rounds after which an order to a host, or a step, counts as unanswered (protocol choice). */
export const REPAIR_TIMEOUT_ROUNDS = 5;

/** The next look at a group that changes. */
export function scheduleRepairRound(group: GroupId, delayUs: Micros): Effect {
  const round: RepairRoundMessage = { type: 'ROUND', group };
  return arm(`round ${group}`, delayUs, round);
}
