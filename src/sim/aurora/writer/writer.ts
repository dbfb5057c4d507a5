import type { Database } from '../../database/database.ts';
import type { Lsn, SessionId, TxnId } from '../../database/ids.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { Vector } from '../../engine/containers/vector.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupRouting } from '../access/group-routing.ts';
import type { PendingPageRead } from '../access/page-fetch.ts';
import type { ReplicaStatusQuery } from '../access/status-query.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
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
import type { ForwardedSession } from './forwarded-state.ts';
import type { WriterPatchState } from './patch-state.ts';
import type { RecoveryState } from './recovery-state.ts';

/** A group with records that have been short of a write quorum for longer than a turn of resending. */
export interface GroupWithoutQuorum {
  readonly group: GroupId;
  readonly sinceUs: Micros;
  /** Members that acknowledged anything since the last turn. */
  readonly responders: readonly SegmentId[];
  /** It was told that writes, or reads, have no quorum. */
  readonly writeLossReported: boolean;
  readonly readLossReported: boolean;
}

/** One protection group as the writer's storage driver sees it. */
export interface WriterGroup extends GroupRouting {
  readonly id: GroupId;
  /** Sets of positions in `members` that make a write durable. */
  readonly quorum: Quorum<number>;
  readonly points: GroupPoints;
  /** Last record of the group at or below VDL: what a reader at VDL needs a segment to have. */
  readonly durableTail: Lsn;
  /** Records waiting for the sender's turn: one boxcar, copied to six segments (SIGMOD'18 §2.2). */
  readonly boxcar: readonly LogRecord[];
  readonly batch: number;
  /** When the last batch left. */
  readonly sentAtUs: Micros;
  /** Who has acknowledged anything since the last look at silent members, one bit each. */
  readonly ackMask: number;
  /** The newest SCL of any member at that look: what all should have acknowledged by the next. */
  readonly expectedScl: Lsn;
}

/** A transaction in the log whose client is told when VDL gets there (SIGMOD'17 §4.2.2). */
export interface WaitingCommit {
  readonly lsn: Lsn;
  readonly txn: TxnId;
  /** Null for bare records, which no connection asked for. */
  readonly session: SessionId | null;
  readonly sinceUs: Micros;
  readonly result: QueryResult | null;
  /** See `QueryReply.endsTransaction`. */
  readonly endsTransaction?: boolean;
}

/** A replica that receives the stream. */
export interface ReplicaLink {
  readonly id: ActorId;
  /** The oldest point its reads may need: it starts at the VDL handed over. */
  readonly readPoint: Lsn;
  /** The last part of the stream that it has said it has. */
  readonly sequence: number;
  /** Since when it has not said that it has the whole stream; null when it has. */
  readonly silentSinceUs: Micros | null;
  /** False once it has been silent too long: its reads count no more until it attaches again. */
  readonly attached: boolean;
  /** Its latest feedback: the lag, the last part of the stream that it had, and when that arrived. */
  readonly feedback?:
    | { readonly lagUs: Micros | undefined; readonly sequence: number; readonly atUs: Micros }
    | undefined;
}

export interface WriterCounters {
  readonly commits: number;
  readonly batches: number;
  readonly hits: number;
  readonly misses: number;
}

/** The one instance that writes: all of this is memory, and lost in a crash (SIGMOD'18 §2.4). */
export interface Writer {
  readonly role: 'writer';
  readonly id: ActorId;
  readonly settings: InstanceSettings;
  /** How often it was started. */
  readonly boot: number;
  /** Null when the volume is open. */
  readonly recovery: RecoveryState | null;
  readonly patch: WriterPatchState | null;
  /** The volume epoch that it opened. */
  readonly epoch: number;
  /** What recoveries annulled, its own included: sent along, for segments that do not know yet. */
  readonly ranges: readonly TruncationRange[];
  readonly nextLsn: Lsn;
  readonly prevVolumeLsn: Lsn;
  readonly nextMtr: number;
  readonly groups: Vector<WriterGroup>;
  readonly volume: VolumePoints;
  readonly vdlAtUs: Micros;
  /** When the sender is through with the batches that have asked for a turn. */
  readonly senderFreeUs: Micros;
  /** When the vCPUs that were busy at the last statement are free. */
  readonly vcpusFreeUs: readonly Micros[];
  readonly commits: AppendLog<WaitingCommit>;
  readonly db: Database;
  readonly reads: readonly PendingPageRead[];
  readonly nextRequest: number;
  /** Sessions that want LSNs above the allocation limit. */
  readonly stalled: readonly SessionId[];
  readonly replicas: readonly ReplicaLink[];
  /** Sessions that have written through a replica. */
  readonly forwarded: readonly ForwardedSession[];
  readonly statusQueries: readonly ReplicaStatusQuery[];
  readonly outbox: readonly LogRecord[];
  /** Durable records that recovery came across: caches of replicas may lack them. */
  readonly recoveredRecords: readonly LogRecord[];
  /** Parts of the stream that some replica may still ask for again. */
  readonly streamParts: AppendLog<RedoStreamMessage>;
  readonly streamArmed: boolean;
  /** Whether a look at silent replicas is due. */
  readonly probeArmed: boolean;
  readonly sequence: number;
  readonly purging: boolean;
  /** Whether a look at missing acknowledgements is due, and what was issued when it was arranged. */
  readonly resendArmed: boolean;
  readonly resendUpToLsn: Lsn;
  /** Groups that have had log, and not heard yet that it is durable. */
  readonly groupsToNotify: readonly GroupId[];
  /** Groups that have heard it, but keep log for a read that was under way. */
  readonly pinnedGroups: readonly GroupId[];
  /** A group was asked for, because no page is free. */
  readonly growthRequested: boolean;
  /** Replicas have not been told of the newest groups yet. */
  readonly geometryChanged: boolean;
  /** Groups whose oldest records have been short of a quorum for long. */
  readonly stuckGroups: readonly GroupWithoutQuorum[];
  /** Whether a look at members that leave writes unanswered is due. */
  readonly suspectCheckArmed: boolean;
  readonly counters: WriterCounters;
}

export interface WriterInput {
  readonly role: 'writer';
  readonly id: ActorId;
  readonly lsn: Lsn;
  readonly settings: InstanceSettings;
  /** Who keeps each group, in order. */
  readonly groups: readonly GroupRouting[];
  readonly replicas: readonly ActorId[];
  readonly db: Database;
}

/** A writer that has just opened a volume whose every record up to `lsn` is durable everywhere. */
export function newWriter(input: WriterInput): Writer {
  const { id, lsn, settings, db } = input;
  // The replicas that a run starts with are in contact at time 0.
  const feedback = engineHasRule(settings.engine, 'replica status is probed')
    ? { lagUs: 0, sequence: 0, atUs: 0 }
    : undefined;
  return {
    role: 'writer',
    id,
    settings,
    boot: 1,
    recovery: null,
    patch: null,
    epoch: 1,
    ranges: [],
    nextLsn: lsn + 1,
    prevVolumeLsn: lsn,
    nextMtr: 1,
    groups: Vector.of(input.groups.map((routing) => newWriterGroup(routing, lsn))),
    volume: newVolumePoints(lsn),
    vdlAtUs: 0,
    senderFreeUs: 0,
    vcpusFreeUs: [],
    commits: AppendLog.empty(),
    db,
    reads: [],
    nextRequest: 1,
    stalled: [],
    replicas: input.replicas.map((replica) => ({
      id: replica,
      readPoint: lsn,
      sequence: 0,
      silentSinceUs: null,
      attached: true,
      feedback,
    })),
    forwarded: [],
    statusQueries: [],
    outbox: [],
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
    counters: { commits: 0, batches: 0, hits: 0, misses: 0 },
  };
}

/** A group that holds nothing but what is durable at every member. */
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
    boxcar: [],
    batch: 0,
    sentAtUs: 0,
    ackMask: 0,
    expectedScl: 0,
    latencyUs,
  };
}

/** Written out: a spread costs V8 twenty times as much. */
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
    commits: writer.commits,
    db: writer.db,
    reads: writer.reads,
    nextRequest: writer.nextRequest,
    stalled: writer.stalled,
    replicas: writer.replicas,
    forwarded: writer.forwarded,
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

/** The same for a group. */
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

/** Counts something that happened at the writer. */
export function incrementCounter(
  writer: Mutable<Writer>,
  counter: keyof WriterCounters,
  amount: number,
): void {
  const { commits, batches, hits, misses } = writer.counters;
  const counters: Mutable<WriterCounters> = { commits, batches, hits, misses };
  counters[counter] += amount;
  writer.counters = counters;
}

/** The highest LSN that may be allocated now (SIGMOD'17 §4.2.1). */
export const maxAllocatableLsn = (writer: Writer): Lsn =>
  writer.volume.vdl + writer.settings.allocationLimit;
