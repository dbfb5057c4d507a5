/**
 * A read replica (SIGMOD'17 §4.2.4, SIGMOD'18 §3.2 to §3.4). It shares the writer's storage volume
 * and keeps its own buffer cache current by applying the writer's redo stream. This file defines
 * its state, `Replica`. `replica-stream.ts` receives and applies the stream and reattaches after a
 * gap. `replica-sessions.ts` runs queries and fetches uncached pages, and `replica-transactions.ts`
 * manages read views. The other files cover DDL, volume growth, write forwarding and status
 * reporting.
 */

import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { emptyCache, type PageCache, putPage } from '../../database/pages/page-cache.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY } from '../../database/reads/commit-history.ts';
import type { ReadState } from '../../database/reads/read.ts';
import type { IsolationLevel } from '../../database/statements/statement.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { EMPTY } from '../../engine/containers/arrays.ts';
import { Vector } from '../../engine/containers/vector.ts';
import type { ActorId, Delivery, Message, Rule } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupRouting } from '../access/group-routing.ts';
import type { PendingPageRead } from '../access/page-fetch.ts';
import type { ReplicaStatusQuery } from '../access/status-query.ts';
import { ZERO_CPU_USAGE } from '../access/vcpus.ts';
import type { CpuUsage } from '../messages/cpu-usage.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import type { LogRecord } from '../volume/record.ts';
import type { ForwardingSession } from './forwarding-session-state.ts';
import { type StreamRate, ZERO_STREAM_RATE } from './stream-rate.ts';

/** A transaction on a replica. It only reads locally, so its state is mainly its read view. */
interface ReadTransaction {
  /** The session's isolation level when the transaction began. */
  readonly isolation: IsolationLevel;
  /**
   * At REPEATABLE READ, the read view that all of the transaction's SELECTs share. Null until the
   * first SELECT takes it.
   */
  readonly view: Lsn | null;
  readonly startedUs: Micros;
  /** The root pages of the tables that the transaction has read. */
  readonly tables: readonly PageNo[];
  /** The transaction's ID on the writer, once it has forwarded a change. */
  readonly writerTxn?: TxnId | null;
}

/**
 * An in-flight page read, with the records for that page that the replica has applied since the
 * request.
 */
export interface ReplicaPageRead extends PendingPageRead {
  readonly redoSinceRequest: readonly LogRecord[];
}

/** One connection to the replica. */
export interface ReplicaSession {
  readonly id: SessionId;
  readonly database: string | null;
  /** The isolation level for new transactions. */
  readonly isolation: IsolationLevel;
  /** The value of `aurora_read_replica_read_committed`. */
  readonly allowsReadCommitted: boolean;
  readonly txn: ReadTransaction | null;
  /**
   * Set if the transaction was aborted and the client has not been notified yet. A string is the
   * error to report instead of the default one.
   */
  readonly txnLost: boolean | string;
  readonly work: ReadState | null;
  /** The read view of the running statement. */
  readonly view: Lsn;
  /** When the latest statement started. */
  readonly statementUs: Micros;
}

interface StreamMessageArrival {
  readonly lastLsn: Lsn;
  readonly atUs: Micros;
}

export interface ReplicaGroup extends GroupRouting {
  /** The LSN of the group's last record at or below the replica's VDL. */
  readonly tail: Lsn;
}

/** The `streamEpoch` of a replica that lost its position in the stream when its engine restarted. */
export const NO_STREAM_EPOCH = 0;

/**
 * The state of a read replica: a private page cache over the shared volume, kept current from the
 * writer's redo stream (SIGMOD'17 §4.2.4). None of it is persistent.
 */
export interface Replica {
  readonly role: 'replica';
  readonly id: ActorId;
  readonly settings: InstanceSettings;
  /** The number of times that the instance has started. */
  readonly boot: number;
  /** When the creation of an instance that was added during the run ends, or 0. */
  readonly createdUs: Micros;
  /** The latest start that a failover ordered, with the time at which it began. */
  readonly promotion?: { readonly boot: number; readonly sinceUs: Micros };
  /** The writer that this replica follows. `epoch` is that writer's volume epoch. */
  readonly writer: ActorId;
  readonly epoch: number;
  readonly ranges: readonly TruncationRange[];
  readonly cache: PageCache;
  /** The pages that `replicaEvictsAfterUs` will evict, the earliest first. */
  readonly evictions: readonly { readonly page: PageNo; readonly dueUs: Micros }[];
  readonly history: CommitHistory;
  /** The VDL up to which the replica has applied redo. No cached page has a higher LSN. */
  readonly vdl: Lsn;
  /** The latest VDL received from the writer. `writerVdlAtUs` is when the writer reached it. */
  readonly writerVdl: Lsn;
  readonly writerVdlAtUs: Micros;
  readonly sequence: number;
  /** The volume epoch of the stream that `sequence` refers to. */
  readonly streamEpoch: number;
  /** Stream messages that arrived early and are waiting for their predecessors. */
  readonly outOfOrder: readonly RedoStreamMessage[];
  /** Received records above the replica's VDL, in whole mini-transactions. */
  readonly queue: AppendLog<LogRecord>;
  /** True while the timer for a batch of the queue's durable records is running. */
  readonly isApplying: boolean;
  readonly highestLsn: Lsn;
  readonly groups: Vector<ReplicaGroup>;
  readonly sessions: readonly ReplicaSession[];
  /** The times at which the busy vCPUs become free, as of the last statement. */
  readonly vcpusFreeUs: readonly Micros[];
  /** When the redo received so far will have been replayed, in a deployment that gives it a cost. */
  readonly replayFreeUs: Micros;
  readonly cpu: CpuUsage;
  readonly reads: readonly ReplicaPageRead[];
  readonly nextRequest: number;
  /** The sessions that forward their writes to the writer. */
  readonly forwardingSessions: readonly ForwardingSession[];
  readonly statusQueries: readonly ReplicaStatusQuery[];
  /** When the replica last received an in-order stream message. */
  readonly lastContactUs: Micros;
  readonly feedbackArmed: boolean;
  readonly lagUs: Micros;
  /** The arrival time and last LSN of each stream message that is not fully applied yet. */
  readonly arrivals: AppendLog<StreamMessageArrival>;
  /** How long the most recently applied records waited for the VDL. */
  readonly replayUs: Micros;
  readonly streamRate: StreamRate;
  readonly applied: number;
  readonly skipped: number;
  readonly hits: number;
  readonly misses: number;
  /**
   * The number of commits that this instance acknowledged while it was the writer. Used only for
   * statistics.
   */
  readonly commits: number;
}

export type ReplicaRule<M extends Message = Message> = Rule<Replica, Delivery<M>>;

export interface ReplicaInput extends Pick<Replica, 'role' | 'id' | 'writer' | 'settings'> {
  readonly lsn: Lsn;
  /** The pages that are initially cached, as of `lsn`. */
  readonly warmPages: readonly Page[];
  /** The routing information of each protection group, indexed by group ID. */
  readonly groups: readonly GroupRouting[];
}

export function newReplica(input: ReplicaInput): Replica {
  const { id, writer, lsn, settings, groups } = input;
  const { cachePages } = settings;
  return {
    role: 'replica',
    id,
    settings,
    boot: 1,
    createdUs: 0,
    writer,
    epoch: 1,
    ranges: EMPTY,
    cache: input.warmPages.slice(0, cachePages).reduce(putPage, emptyCache(cachePages)),
    evictions: EMPTY,
    history: EMPTY_COMMIT_HISTORY,
    vdl: lsn,
    writerVdl: lsn,
    writerVdlAtUs: 0,
    sequence: 0,
    streamEpoch: 1,
    outOfOrder: EMPTY,
    queue: AppendLog.empty(),
    isApplying: false,
    highestLsn: lsn,
    groups: Vector.of(groups.map((routing) => newReplicaGroup(routing, lsn))),
    sessions: EMPTY,
    vcpusFreeUs: [],
    replayFreeUs: 0,
    cpu: ZERO_CPU_USAGE,
    reads: EMPTY,
    nextRequest: 1,
    forwardingSessions: [],
    statusQueries: [],
    lastContactUs: 0,
    feedbackArmed: false,
    lagUs: 0,
    arrivals: AppendLog.empty(),
    replayUs: 0,
    streamRate: ZERO_STREAM_RATE,
    applied: 0,
    skipped: 0,
    hits: 0,
    misses: 0,
    commits: 0,
  };
}

/**
 * Combines a group's routing information with its tail LSN. The fields are listed rather than
 * spread because this runs for every streamed record.
 */
export const newReplicaGroup = (
  { membership, members, hosts, latencyUs, epochs }: GroupRouting,
  tail: Lsn,
): ReplicaGroup => ({ membership, members, hosts, latencyUs, epochs, tail });

/**
 * Returns a shallow copy. The fields are listed because an object spread is about 20 times slower
 * in V8.
 */
export function cloneReplica(replica: Replica): Mutable<Replica> {
  return {
    role: 'replica',
    id: replica.id,
    settings: replica.settings,
    boot: replica.boot,
    createdUs: replica.createdUs,
    writer: replica.writer,
    epoch: replica.epoch,
    ranges: replica.ranges,
    cache: replica.cache,
    evictions: replica.evictions,
    history: replica.history,
    vdl: replica.vdl,
    writerVdl: replica.writerVdl,
    writerVdlAtUs: replica.writerVdlAtUs,
    sequence: replica.sequence,
    streamEpoch: replica.streamEpoch,
    outOfOrder: replica.outOfOrder,
    queue: replica.queue,
    isApplying: replica.isApplying,
    highestLsn: replica.highestLsn,
    groups: replica.groups,
    sessions: replica.sessions,
    vcpusFreeUs: replica.vcpusFreeUs,
    replayFreeUs: replica.replayFreeUs,
    cpu: replica.cpu,
    reads: replica.reads,
    nextRequest: replica.nextRequest,
    forwardingSessions: replica.forwardingSessions,
    statusQueries: replica.statusQueries,
    lastContactUs: replica.lastContactUs,
    feedbackArmed: replica.feedbackArmed,
    lagUs: replica.lagUs,
    arrivals: replica.arrivals,
    replayUs: replica.replayUs,
    streamRate: replica.streamRate,
    applied: replica.applied,
    skipped: replica.skipped,
    hits: replica.hits,
    misses: replica.misses,
    commits: replica.commits,
  };
}

export const cloneReplicaSession = (session: ReplicaSession): Mutable<ReplicaSession> => ({
  id: session.id,
  database: session.database,
  isolation: session.isolation,
  allowsReadCommitted: session.allowsReadCommitted,
  txn: session.txn,
  txnLost: session.txnLost,
  work: session.work,
  view: session.view,
  statementUs: session.statementUs,
});
