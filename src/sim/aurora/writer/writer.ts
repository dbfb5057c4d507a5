/**
 * The writer instance (SIGMOD'17 §4.2, '18 §2). `Writer` is its in-memory state. The other files
 * hold its rules: functions that take a `Writer` and a message, and return the next `Writer` and a
 * list of effects.
 *
 * `writer-sessions.ts` runs SQL statements. `writer-issue.ts` assigns LSNs to their redo records
 * and batches them in one boxcar (send buffer) per protection group. `writer-acks.ts` advances the
 * VDL as acks arrive and then replies to commits. `writer-reads.ts` fetches pages on a cache miss,
 * and `writer-stream.ts` streams redo to the replicas. The remaining files cover retries,
 * membership changes, volume growth and recovery state.
 */

import type { Database } from '../../database/database.ts';
import type { Lsn, SessionId } from '../../database/ids.ts';
import type { WaitingCommit } from '../../database/session.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { EMPTY, mapped } from '../../engine/containers/arrays.ts';
import type { Vector } from '../../engine/containers/vector.ts';
import type { ActorId, Delivery, Message, Rule } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupRouting } from '../access/group-routing.ts';
import type { PendingPageRead } from '../access/page-fetch.ts';
import type { ReplicaStatusQuery } from '../access/status-query.ts';
import { ZERO_CPU_USAGE } from '../access/vcpus.ts';
import type { CpuReport, CpuUsage } from '../messages/cpu-usage.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
import type { ForwardResponse } from '../messages/messages-forwarding.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import { writeQuorumByIndex } from '../volume/membership.ts';
import {
  type GroupPoints,
  newGroupPoints,
  newVolumePoints,
  type VolumePoints,
} from '../volume/points.ts';
import type { Quorum } from '../volume/quorum.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { WriterPatchState } from './patch-state.ts';
import type { RecoveryState } from './recovery-state.ts';

/**
 * A protection group whose records have lacked a write quorum for more than one resend interval.
 */
export interface GroupWithoutQuorum {
  readonly group: GroupId;
  readonly sinceUs: Micros;
  /** The segments that have sent an ack in the current resend interval. */
  readonly responders: readonly SegmentId[];
  /** True if the loss of the write quorum has already been reported in a note. */
  readonly writeLossReported: boolean;
  readonly readLossReported: boolean;
}

/** The state that the writer's storage driver keeps for one protection group. */
export interface WriterGroup extends GroupRouting {
  readonly id: GroupId;
  /** The write quorum, over indexes into `members`. */
  readonly quorum: Quorum<number>;
  readonly points: GroupPoints;
  /**
   * The LSN of the group's last record at or below the VDL. A segment must be complete up to this
   * LSN to serve a read at the VDL.
   */
  readonly durableTail: Lsn;
  /**
   * The records waiting to be sent. They are sent as one batch to all six segments (SIGMOD'18
   * §2.2).
   */
  readonly boxcar: readonly LogRecord[];
  readonly batch: number;
  /** The time at which the last batch was sent. */
  readonly sentAtUs: Micros;
  /**
   * A bit mask of the members that have sent an ack since the last check for unresponsive segments.
   */
  readonly ackMask: number;
  /**
   * The highest SCL of any member at the last check. Every member should reach it by the next
   * check.
   */
  readonly expectedScl: Lsn;
}

/** The writer's state for one replica that receives the redo stream. */
export interface ReplicaLink {
  readonly id: ActorId;
  /**
   * The oldest LSN that the replica's reads may need. It starts at the VDL at which the replica
   * attached.
   */
  readonly readPoint: Lsn;
  /** The sequence number of the last stream message that the replica acknowledged. */
  readonly sequence: number;
  /**
   * The time since which the writer has been waiting for the replica to acknowledge part of the
   * redo stream, or null if the replica has caught up.
   */
  readonly silentSinceUs: Micros | null;
  /** False after the replica times out. Its read point is then ignored until it reattaches. */
  readonly attached: boolean;
  /**
   * The replica's latest feedback: its lag, its CPU use, its last received stream sequence number, and the time
   * the feedback arrived.
   */
  readonly feedback?:
    | {
        readonly lagUs: Micros | undefined;
        readonly cpu?: CpuReport | undefined;
        readonly sequence: number;
        readonly atUs: Micros;
      }
    | undefined;
}

/**
 * The last request that a replica forwarded for a session. The writer keeps it so that a retried
 * request is not executed twice.
 */
export interface ForwardedSession {
  readonly id: SessionId;
  readonly replica: ActorId;
  readonly requestedUs: Micros;
  readonly startedUs: Micros | null;
  readonly response: ForwardResponse['answer'];
}

export interface WriterCounters {
  readonly commits: number;
  readonly batches: number;
  readonly hits: number;
  readonly misses: number;
  /** When this writer last confirmed a commit, or 0 if it has not. Only the view reads it. */
  readonly lastCommitUs: Micros;
}

/**
 * The state of the writer instance. All of it is in memory and is lost in a crash (SIGMOD'18 §2.4).
 */
export interface Writer {
  readonly role: 'writer';
  readonly id: ActorId;
  readonly settings: InstanceSettings;
  /** The number of times the instance has started. */
  readonly boot: number;
  /** Null once recovery has finished and the volume is open. */
  readonly recovery: RecoveryState | null;
  /** The epoch that the writer was claiming or recovering in when it stopped. Only the view reads it. */
  readonly claimedEpoch?: number;
  readonly patch: WriterPatchState | null;
  /** The volume epoch that this writer opened. */
  readonly epoch: number;
  /**
   * The truncation ranges of all recoveries, including this writer's. Requests carry them for
   * segments that have not received them yet.
   */
  readonly ranges: readonly TruncationRange[];
  readonly nextLsn: Lsn;
  readonly prevVolumeLsn: Lsn;
  readonly nextMtr: number;
  readonly groups: Vector<WriterGroup>;
  readonly volume: VolumePoints;
  readonly vdlAtUs: Micros;
  /** The time at which the sender will have sent all scheduled batches. */
  readonly senderFreeUs: Micros;
  /** The time at which each busy vCPU becomes free, as of the last statement. */
  readonly vcpusFreeUs: readonly Micros[];
  readonly cpu: CpuUsage;
  readonly commits: AppendLog<WaitingCommit>;
  readonly db: Database;
  readonly reads: readonly PendingPageRead[];
  readonly nextRequest: number;
  /** The sessions that are stalled at the LSN allocation limit. */
  readonly stalled: readonly SessionId[];
  readonly replicas: readonly ReplicaLink[];
  /** The sessions whose writes were forwarded by a replica. */
  readonly forwarded: readonly ForwardedSession[];
  /** The killed connections whose clients have not been notified yet. */
  readonly killed: readonly SessionId[];
  readonly statusQueries: readonly ReplicaStatusQuery[];
  readonly outbox: readonly LogRecord[];
  /** The durable records found during recovery, which replicas' caches may lack. */
  readonly recoveredRecords: readonly LogRecord[];
  /** The stream messages retained in case a replica needs them resent. */
  readonly streamParts: AppendLog<RedoStreamMessage>;
  readonly streamArmed: boolean;
  /** True if a check for unresponsive replicas is scheduled. */
  readonly probeArmed: boolean;
  readonly sequence: number;
  readonly purging: boolean;
  /** True if the resend timer is armed. The timer covers the records up to `resendUpToLsn`. */
  readonly resendArmed: boolean;
  readonly resendUpToLsn: Lsn;
  /** The groups whose segments have not yet been notified that their latest records are durable. */
  readonly groupsToNotify: readonly GroupId[];
  /**
   * The groups whose log is durable but must be kept for an ongoing read. They get another update
   * when the read ends.
   */
  readonly pinnedGroups: readonly GroupId[];
  /** True while a request for another protection group is outstanding. */
  readonly growthRequested: boolean;
  /** True if the volume has grown since the last stream message to the replicas. */
  readonly geometryChanged: boolean;
  /** The groups with overdue records that still lack a write quorum. */
  readonly stuckGroups: readonly GroupWithoutQuorum[];
  /** True if a check for unresponsive segments is scheduled. */
  readonly suspectCheckArmed: boolean;
  readonly counters: WriterCounters;
}

export type WriterRule<M extends Message = Message> = Rule<Writer, Delivery<M>>;

export interface WriterInput extends Pick<Writer, 'role' | 'id' | 'settings' | 'groups' | 'db'> {
  readonly lsn: Lsn;
  readonly replicas: readonly ActorId[];
}

/**
 * Returns a writer for a newly opened volume in which every segment is complete up to `input.lsn`.
 */
export function newWriter(input: WriterInput): Writer {
  const { id, lsn, settings, db } = input;
  // The initial replicas count as having sent feedback at time 0.
  const feedback = engineHasRule(settings.engine, 'replica status is probed')
    ? { lagUs: 0, cpu: undefined, sequence: 0, atUs: 0 }
    : undefined;
  return {
    role: 'writer',
    id,
    settings,
    boot: 1,
    recovery: null,
    patch: null,
    epoch: 1,
    ranges: EMPTY,
    nextLsn: lsn + 1,
    prevVolumeLsn: lsn,
    nextMtr: 1,
    groups: input.groups,
    volume: newVolumePoints(lsn),
    vdlAtUs: 0,
    senderFreeUs: 0,
    vcpusFreeUs: [],
    cpu: ZERO_CPU_USAGE,
    commits: AppendLog.empty(),
    db,
    reads: EMPTY,
    nextRequest: 1,
    stalled: [],
    replicas: mapped(input.replicas, (replica) => ({
      id: replica,
      readPoint: lsn,
      sequence: 0,
      silentSinceUs: null,
      attached: true,
      feedback,
    })),
    forwarded: [],
    killed: [],
    statusQueries: [],
    outbox: EMPTY,
    recoveredRecords: [],
    streamParts: AppendLog.empty(),
    streamArmed: false,
    probeArmed: false,
    sequence: 0,
    purging: false,
    resendArmed: false,
    resendUpToLsn: lsn,
    groupsToNotify: [],
    pinnedGroups: [],
    growthRequested: false,
    geometryChanged: false,
    stuckGroups: [],
    suspectCheckArmed: false,
    counters: { commits: 0, batches: 0, hits: 0, misses: 0, lastCommitUs: 0 },
  };
}

/** Returns the state of a group whose members are all complete up to `lsn`. */
export function newWriterGroup(
  { membership, members, hosts, latencyUs, epochs }: GroupRouting,
  lsn: Lsn,
): WriterGroup {
  return {
    id: membership.group,
    membership,
    members,
    hosts,
    quorum: writeQuorumByIndex(membership),
    epochs,
    points: newGroupPoints(lsn, members.length),
    durableTail: lsn,
    boxcar: EMPTY,
    batch: 0,
    sentAtUs: 0,
    ackMask: 0,
    expectedScl: 0,
    latencyUs,
  };
}

/**
 * Returns a shallow, mutable copy. The fields are listed explicitly because an object spread is
 * about 20 times slower in V8.
 */
export function cloneWriter(writer: Writer): Mutable<Writer> {
  return {
    role: 'writer',
    id: writer.id,
    settings: writer.settings,
    boot: writer.boot,
    recovery: writer.recovery,
    patch: writer.patch,
    epoch: writer.epoch,
    ranges: writer.ranges,
    nextLsn: writer.nextLsn,
    prevVolumeLsn: writer.prevVolumeLsn,
    nextMtr: writer.nextMtr,
    groups: writer.groups,
    volume: writer.volume,
    vdlAtUs: writer.vdlAtUs,
    senderFreeUs: writer.senderFreeUs,
    vcpusFreeUs: writer.vcpusFreeUs,
    cpu: writer.cpu,
    commits: writer.commits,
    db: writer.db,
    reads: writer.reads,
    nextRequest: writer.nextRequest,
    stalled: writer.stalled,
    replicas: writer.replicas,
    forwarded: writer.forwarded,
    killed: writer.killed,
    statusQueries: writer.statusQueries,
    outbox: writer.outbox,
    recoveredRecords: writer.recoveredRecords,
    streamParts: writer.streamParts,
    streamArmed: writer.streamArmed,
    probeArmed: writer.probeArmed,
    sequence: writer.sequence,
    purging: writer.purging,
    resendArmed: writer.resendArmed,
    resendUpToLsn: writer.resendUpToLsn,
    groupsToNotify: writer.groupsToNotify,
    pinnedGroups: writer.pinnedGroups,
    growthRequested: writer.growthRequested,
    geometryChanged: writer.geometryChanged,
    stuckGroups: writer.stuckGroups,
    suspectCheckArmed: writer.suspectCheckArmed,
    counters: writer.counters,
  };
}

/** Returns a shallow, mutable copy. Like `cloneWriter`, it avoids an object spread for speed. */
export const cloneWriterGroup = (group: WriterGroup): Mutable<WriterGroup> => ({
  id: group.id,
  membership: group.membership,
  members: group.members,
  hosts: group.hosts,
  quorum: group.quorum,
  epochs: group.epochs,
  points: group.points,
  durableTail: group.durableTail,
  boxcar: group.boxcar,
  batch: group.batch,
  sentAtUs: group.sentAtUs,
  ackMask: group.ackMask,
  expectedScl: group.expectedScl,
  latencyUs: group.latencyUs,
});

export function incrementCounter(
  writer: Mutable<Writer>,
  counter: keyof WriterCounters,
  amount: number,
  lastCommitUs = writer.counters.lastCommitUs,
): void {
  const { commits, batches, hits, misses } = writer.counters;
  const counters: Mutable<WriterCounters> = { commits, batches, hits, misses, lastCommitUs };
  counters[counter] += amount;
  writer.counters = counters;
}

/** Returns the highest LSN that may be allocated at the current VDL (SIGMOD'17 §4.2.1). */
export const maxAllocatableLsn = (writer: Writer): Lsn =>
  writer.volume.vdl + writer.settings.allocationLimit;
