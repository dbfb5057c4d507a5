import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { emptyCache, type PageCache, putPage } from '../../database/pages/page-cache.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY } from '../../database/reads/commit-history.ts';
import type { ReadState } from '../../database/reads/read.ts';
import type { IsolationLevel } from '../../database/statements/statement.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { Vector } from '../../engine/containers/vector.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupRouting } from '../access/group-routing.ts';
import type { PendingPageRead } from '../access/page-fetch.ts';
import type { ReplicaStatusQuery } from '../access/status-query.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import type { LogRecord } from '../volume/record.ts';
import type { ForwardingSession } from './forwarding-session-state.ts';
import { type StreamRate, ZERO_STREAM_RATE } from './stream-rate.ts';

/** A transaction on a replica: it only reads here, so all there is to it is what it sees. */
interface ReadTransaction {
  /** The session's level when it began. */
  readonly isolation: IsolationLevel;
  /** REPEATABLE READ: the view of all its SELECTs, taken by the first; null before. */
  readonly view: Lsn | null;
  /** The root pages of the tables that it has read. */
  readonly tables: readonly PageNo[];
  /** What it is at the writer, once it has forwarded a change. */
  readonly writerTxn?: TxnId | null;
}

/** A read under way, and the records of its page that were applied meanwhile. */
export interface ReplicaPageRead extends PendingPageRead {
  readonly redoSinceRequest: readonly LogRecord[];
}

/** One connection to the replica. */
export interface ReplicaSession {
  readonly id: SessionId;
  readonly database: string | null;
  /** What transactions that begin from now on get. */
  readonly isolation: IsolationLevel;
  /** `aurora_read_replica_read_committed`. */
  readonly allowsReadCommitted: boolean;
  readonly txn: ReadTransaction | null;
  /** Its transaction was cut off, and it has not been told yet. A string is the error to report instead of the usual one. */
  readonly txnLost: boolean | string;
  readonly work: ReadState | null;
  /** The read view of the statement under way. */
  readonly view: Lsn;
}

interface StreamPartArrival {
  readonly lastLsn: Lsn;
  readonly atUs: Micros;
}

export interface ReplicaGroup extends GroupRouting {
  /** Last record of the group at or below the replica's VDL. */
  readonly tail: Lsn;
}

/** The `streamEpoch` of a replica that lost its position in the stream when its engine restarted. */
export const NO_STREAM_EPOCH = 0;

/**
 * A read replica: a private page cache kept current from the writer's stream, on the same volume
 * (SIGMOD'17 §4.2.4). All of it is memory.
 */
export interface Replica {
  readonly role: 'replica';
  readonly id: ActorId;
  readonly settings: InstanceSettings;
  /** How often it was started. */
  readonly boot: number;
  /** Whom it follows, and the volume epoch that one opened. */
  readonly writer: ActorId;
  readonly epoch: number;
  readonly ranges: readonly TruncationRange[];
  readonly cache: PageCache;
  readonly history: CommitHistory;
  /** The VDL it has applied up to: no page here holds anything above. */
  readonly vdl: Lsn;
  /** The writer's VDL as far as it has been told, and when the writer got there. */
  readonly writerVdl: Lsn;
  readonly writerVdlAtUs: Micros;
  readonly sequence: number;
  /** Whose stream the parts are counted in: the volume epoch of its writer. */
  readonly streamEpoch: number;
  /** Parts of the stream that came before their turn. */
  readonly outOfOrder: readonly RedoStreamMessage[];
  /** Records above VDL, in whole mini-transactions. */
  readonly queue: AppendLog<LogRecord>;
  readonly highestLsn: Lsn;
  readonly groups: Vector<ReplicaGroup>;
  readonly sessions: readonly ReplicaSession[];
  /** When the vCPUs that were busy at the last statement are free. */
  readonly vcpusFreeUs: readonly Micros[];
  readonly reads: readonly ReplicaPageRead[];
  readonly nextRequest: number;
  /** Sessions whose writes go to the writer. */
  readonly forwardingSessions: readonly ForwardingSession[];
  readonly statusQueries: readonly ReplicaStatusQuery[];
  /** When it last received the writer's stream in order. */
  readonly lastContactUs: Micros;
  readonly feedbackArmed: boolean;
  readonly lagUs: Micros;
  /** When parts arrived whose last record is not applied yet, by that record. */
  readonly arrivals: AppendLog<StreamPartArrival>;
  /** How long the records applied last had waited for VDL. */
  readonly replayUs: Micros;
  readonly streamRate: StreamRate;
  readonly applied: number;
  readonly skipped: number;
  readonly hits: number;
  readonly misses: number;
  /** Commits it returned while it was the writer: statistics, nothing depends on them. */
  readonly commits: number;
}

export interface ReplicaInput {
  readonly role: 'replica';
  readonly id: ActorId;
  readonly writer: ActorId;
  readonly lsn: Lsn;
  readonly settings: InstanceSettings;
  /** Pages as of `lsn` that it has already read. */
  readonly warmPages: readonly Page[];
  /** Who keeps each group, in order. */
  readonly groups: readonly GroupRouting[];
}

/** A replica attached to a volume at `lsn`, its cache empty. */
export function newReplica(input: ReplicaInput): Replica {
  const { id, writer, lsn, settings, groups } = input;
  const { cachePages } = settings;
  return {
    role: 'replica',
    id,
    settings,
    boot: 1,
    writer,
    epoch: 1,
    ranges: [],
    cache: input.warmPages.slice(0, cachePages).reduce(putPage, emptyCache(cachePages)),
    history: EMPTY_COMMIT_HISTORY,
    vdl: lsn,
    writerVdl: lsn,
    writerVdlAtUs: 0,
    sequence: 0,
    streamEpoch: 1,
    outOfOrder: [],
    queue: AppendLog.empty(),
    highestLsn: lsn,
    groups: Vector.of(groups.map((routing) => newReplicaGroup(routing, lsn))),
    sessions: [],
    vcpusFreeUs: [],
    reads: [],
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

/** A group as a replica knows it, its last record at or below VDL given. Written out: streams need it. */
export const newReplicaGroup = (
  { membership, members, hosts, latencyUs, epochs }: GroupRouting,
  tail: Lsn,
): ReplicaGroup => ({ membership, members, hosts, latencyUs, epochs, tail });

/** Written out: a spread costs V8 twenty times as much. */
export function cloneReplica(replica: Replica): Mutable<Replica> {
  return {
    role: 'replica',
    id: replica.id,
    settings: replica.settings,
    boot: replica.boot,
    writer: replica.writer,
    epoch: replica.epoch,
    ranges: replica.ranges,
    cache: replica.cache,
    history: replica.history,
    vdl: replica.vdl,
    writerVdl: replica.writerVdl,
    writerVdlAtUs: replica.writerVdlAtUs,
    sequence: replica.sequence,
    streamEpoch: replica.streamEpoch,
    outOfOrder: replica.outOfOrder,
    queue: replica.queue,
    highestLsn: replica.highestLsn,
    groups: replica.groups,
    sessions: replica.sessions,
    vcpusFreeUs: replica.vcpusFreeUs,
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
