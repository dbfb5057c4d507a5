import type { Lsn } from '../../database/ids.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { RepairRoundMessage } from '../messages/messages-membership.ts';
import type { ClusterConfig } from '../settings/config.ts';
import {
  initialMembership,
  initialSegmentsByHost,
  type Membership,
  membersOf,
  type QuorumChange,
  type ReplaceReason,
} from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import {
  type Az,
  type HostId,
  hostOfSegment,
  type SegmentId,
  type Slot,
} from '../volume/topology.ts';

/**
 * The progress of one member's replacement, from the search for a host through the membership
 * change.
 */
export interface PendingReplacement {
  readonly slot: Slot;
  readonly segment: SegmentId;
  readonly reason: ReplaceReason;
  /**
   * The number that the new member's name is derived from, or null if none has been reserved yet.
   */
  readonly memberNumber: number | null;
  /** The new segment's ID, or null until a host has been asked to create it. */
  readonly candidate: SegmentId | null;
  /** The member that the candidate copies from first. It is recorded only in a scattered volume. */
  readonly source?: SegmentId;
  /** True if the old member is suspected because its whole node is silent. */
  readonly isNodeSilent?: boolean;
  /** True once the candidate has started copying data. */
  readonly joined: boolean;
  /** True once the candidate has been added to the membership. */
  readonly added: boolean;
  /** The hosts that have been asked to create the new segment. */
  readonly tried: readonly HostId[];
  /** True if the old member is acknowledging writes again. */
  readonly isResponding: boolean;
  /** The number of repair rounds since the candidate last responded. */
  readonly silentRounds: number;
  /** The number of repair rounds since the replacement was requested. */
  readonly waitedRounds: number;
  /**
   * The old member's last report from before it was suspected. That report is stale, so it cannot
   * clear the suspicion.
   */
  readonly priorReport: MemberReport | null;
}

/** A member's reported progress, sent when or after it recorded the current epoch. */
export interface MemberReport {
  readonly segment: SegmentId;
  readonly scl: Lsn;
  readonly highest: Lsn;
  readonly hasBasePages: boolean;
}

/**
 * The state of an ongoing change to one protection group. It is durable metadata, so it survives a
 * control plane outage.
 */
export interface GroupRepairWork {
  readonly group: GroupId;
  readonly replacements: readonly PendingReplacement[];
  readonly quorumChange: QuorumChange | null;
  /** The latest report from each member that has recorded the current epoch. */
  readonly reports: readonly MemberReport[];
  /**
   * True once enough members have recorded the current epoch that no older epoch can form a write
   * quorum.
   */
  readonly recorded: boolean;
  /** True once a write quorum has recorded the current epoch. */
  readonly hasWriteQuorum: boolean;
  /**
   * The previous membership, kept until the highest LSN that may have been durable under it is
   * known.
   */
  readonly priorMembership: Membership | null;
  /** An upper bound on the LSN that was durable when the current epoch began. */
  readonly durableBound: Lsn;
  /** The number of repair rounds since the current epoch began. */
  readonly rounds: number;
  /** Former members that have not yet been instructed to erase their data. */
  readonly retired: readonly SegmentId[];
}

/** A volume-wide quorum change that excludes a zone after an extended loss, or readmits it. */
export interface ZoneQuorumChange {
  readonly az: Az;
  readonly goal: 'given up' | 'taken back';
  readonly done: boolean;
}

/** The state of a rolling patch, which takes down one host at a time. */
interface FleetPatchState {
  readonly queue: readonly HostId[];
  /** The host that is currently down for patching, or null if there is none. */
  readonly current: HostId | null;
  readonly sinceUs: number;
}

/** The control plane's record of protection group memberships and ongoing repairs. */
export interface RepairState {
  readonly settings: ClusterConfig;
  readonly groups: number;
  /** The memberships that differ from their group's initial membership. */
  readonly memberships: ReadonlyMap<GroupId, Membership>;
  /** How many members each host stores. Counting them for each new segment would take quadratic time. */
  readonly membersPerHost: ReadonlyMap<HostId, number>;
  readonly groupWork: readonly GroupRepairWork[];
  readonly quorumChange: ZoneQuorumChange | null;
  readonly patching: FleetPatchState | null;
  /** Permanently lost hosts whose segments have not been scheduled for replacement yet. */
  readonly lostHosts: readonly HostId[];
  /** With `detection.checksNodes`, the silent hosts, and how many checks in a row each has missed. */
  readonly missedChecks: ReadonlyMap<HostId, number>;
}

/** Creates a state in which every group has its initial membership and no repair is in progress. */
export const newRepairState = (settings: ClusterConfig): RepairState => ({
  settings,
  groups: settings.groups,
  memberships: new Map(),
  membersPerHost: new Map(
    [...initialSegmentsByHost(settings)].map(([host, { length }]) => [host, length]),
  ),
  groupWork: [],
  quorumChange: null,
  patching: null,
  lostHosts: [],
  missedChecks: new Map(),
});

/** Returns a group's current membership, as recorded in the metadata service. */
export const currentMembership = (
  { memberships, settings }: RepairState,
  group: GroupId,
): Membership => memberships.get(group) ?? initialMembership(settings, group);

export const currentMemberships = (repair: RepairState): readonly Membership[] =>
  Array.from({ length: repair.groups }, (_, group) => currentMembership(repair, group));

/** Returns the change in progress for a group, or undefined if there is none. */
export const findRepairWork = (
  { groupWork }: RepairState,
  group: GroupId,
): GroupRepairWork | undefined => groupWork.find((work) => work.group === group);

/**
 * Creates empty repair work for a group, with no replacements and with the current epoch already
 * recorded.
 */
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

export function withRepairWork(repair: RepairState, work: GroupRepairWork): RepairState {
  const index = repair.groupWork.findIndex(({ group }) => group === work.group);
  const groupWork = repair.groupWork.slice();
  groupWork[index < 0 ? groupWork.length : index] = work;
  // Every report of a member makes this copy, and a spread is about 20 times slower in V8.
  const { settings, groups, memberships, quorumChange, patching, lostHosts, missedChecks } = repair;
  return {
    settings,
    groups,
    memberships,
    membersPerHost: repair.membersPerHost,
    groupWork,
    quorumChange,
    patching,
    lostHosts,
    missedChecks,
  };
}

/** Returns the work with a member's latest report. A candidate that reports is no longer silent. */
export const withReport = (work: GroupRepairWork, report: MemberReport): GroupRepairWork => ({
  group: work.group,
  replacements: work.replacements.map((each) =>
    each.candidate === report.segment ? { ...each, silentRounds: 0 } : each,
  ),
  quorumChange: work.quorumChange,
  reports: [...work.reports.filter(({ segment }) => segment !== report.segment), report],
  recorded: work.recorded,
  hasWriteQuorum: work.hasWriteQuorum,
  priorMembership: work.priorMembership,
  durableBound: work.durableBound,
  rounds: work.rounds,
  retired: work.retired,
});

/**
 * Returns the group's replacements, with `updated` substituted for the entry with the same slot.
 */
export const updatePendingReplacements = (
  { replacements }: GroupRepairWork,
  updated: PendingReplacement,
): readonly PendingReplacement[] =>
  replacements.map((each) => (each.slot === updated.slot ? updated : each));

export const withPendingReplacement = (
  repair: RepairState,
  work: GroupRepairWork,
  pending: PendingReplacement,
): RepairState =>
  withRepairWork(repair, { ...work, replacements: updatePendingReplacements(work, pending) });

export const withoutRepairWork = (repair: RepairState, group: GroupId): RepairState => ({
  ...repair,
  groupWork: repair.groupWork.filter((work) => work.group !== group),
});

export function withMembership(repair: RepairState, membership: Membership): RepairState {
  const { group } = membership;
  const membersPerHost = new Map(repair.membersPerHost);
  const count = (counted: Membership, change: 1 | -1): void => {
    for (const id of membersOf(counted)) {
      const host = hostOfSegment(repair.settings, id);
      membersPerHost.set(host, (membersPerHost.get(host) ?? 0) + change);
    }
  };
  // A group that the volume is growing by has no earlier members.
  if (group < repair.groups) count(currentMembership(repair, group), -1);
  count(membership, 1);
  return {
    ...repair,
    memberships: new Map(repair.memberships).set(group, membership),
    membersPerHost,
  };
}

/**
 * The number of repair rounds after which a request to a host, or a membership step, times out
 * (protocol choice).
 */
export const REPAIR_TIMEOUT_ROUNDS = 5;

export function scheduleRepairRound(group: GroupId, delayUs: Micros): Effect {
  const round: RepairRoundMessage = { type: 'ROUND', group };
  return arm(`round ${group}`, delayUs, round);
}
