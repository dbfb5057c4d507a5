import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { CommitHistory } from '../../database/reads/commit-history.ts';
import type { QueryResult, Statement } from '../../database/statements/statement.ts';
import type { WorkloadConfig } from '../../database/workload.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { Az, SegmentId } from '../volume/topology.ts';
import type { SimulatedFault } from './messages-faults.ts';
import type { GeometryMessage } from './messages-growth.ts';
import type { BackgroundStep } from './messages-maintenance.ts';

/** A boxcar of redo for one segment, fully ordered by LSN (SIGMOD'17 §3.2). */
export interface WriteBatchMessage {
  readonly type: 'WRITE';
  readonly group: GroupId;
  readonly batch: number;
  readonly records: readonly LogRecord[];
  readonly epochs: Epochs;
  /** What recoveries annulled: for members that were not told. */
  readonly ranges: readonly TruncationRange[];
  /** The writer's VDL: a floor for recovery that segments keep. */
  readonly vdl: Lsn;
  /** When the VDL got there. */
  readonly vdlAtUs: Micros;
  /** No read below this will come any more. */
  readonly pgmrpl: Lsn;
  /** Every member is known to be complete to here, so nobody needs gossip for it. */
  readonly allCompleteTo: Lsn;
}

/** "I have persisted your batch, and am complete to `scl`." */
export interface WriteAckMessage {
  readonly type: 'ACK';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly scl: Lsn;
  /** LSNs persisted just now; used only when PGCL counts single records. */
  readonly got: readonly Lsn[];
  readonly epochs: Epochs;
}

export interface ReadPageRequest {
  readonly type: 'READ_PAGE';
  readonly request: number;
  readonly page: PageNo;
  readonly readPoint: Lsn;
  /** Last record of the group at or below the read point: what the segment must be complete to. */
  readonly tail: Lsn;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

export interface ReadPageResponse {
  readonly type: 'PAGE';
  readonly request: number;
  readonly segment: SegmentId;
  readonly page: Page;
  readonly hit: boolean;
  readonly applied: number;
}

export interface ReadRefusedMessage {
  readonly type: 'READ_REFUSED';
  readonly request: number;
  readonly segment: SegmentId;
  readonly reason: 'behind' | 'below-floor' | 'corrupt' | 'hydrating' | 'tail' | StaleEpochReason;
  readonly epochs: Epochs;
}

/** In which way a sender is out of date. */
export type StaleEpochReason =
  | 'stale-volume-epoch'
  | 'stale-membership-epoch'
  | 'stale-geometry-epoch';

/** "You are out of date": an answer to any request but a read, with what the segment knows. */
export interface StaleEpochRefusal {
  readonly type: 'REFUSED';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly reason: StaleEpochReason;
  readonly epochs: Epochs;
}

/** "I am complete to `scl`": the whole of what peers need to find each other's holes. */
export interface GossipMessage {
  readonly type: 'GOSSIP';
  readonly segment: SegmentId;
  readonly scl: Lsn;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

/** The records, or base pages where the log is gone, that a peer lacks. Empty: nothing to give. */
export interface GossipFillMessage {
  readonly type: 'GOSSIP_FILL';
  readonly segment: SegmentId;
  readonly scl: Lsn;
  /** How far its own log is folded into base pages; nothing for a tail, which has none. */
  readonly folded: Lsn;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
  readonly records: readonly LogRecord[];
  /** Base pages complete to `floor`, for a peer whose SCL lies below the floor. */
  readonly blocks: {
    readonly floor: Lsn;
    /** The group's last record at or below the floor. */
    readonly tail: Lsn;
    readonly pages: readonly Page[];
  } | null;
}

/** One write or read for the disk that a host's segments share. */
export interface DiskRequest {
  readonly type: 'DISK';
  readonly segment: SegmentId;
  readonly job: DiskJob;
}
export type DiskJob =
  | { readonly kind: 'write'; readonly write: WriteBatchMessage; readonly from: ActorId }
  | { readonly kind: 'fill'; readonly fill: GossipFillMessage }
  | { readonly kind: 'read'; readonly read: number }
  /** What can wait until the disk has nothing better to do. */
  | { readonly kind: 'background'; readonly step: BackgroundStep };
export interface DiskDoneMessage {
  readonly type: 'DISK_DONE';
  readonly job: DiskJob;
  /** Time in the disk's queue and on the disk. */
  readonly tookUs: Micros;
}

/** Redo for replicas, in whole mini-transactions, with the VDL as a control record (SIGMOD'18 §3.3). */
export interface RedoStreamMessage {
  readonly type: 'STREAM';
  /** The volume epoch of the writer it comes from. */
  readonly epoch: number;
  readonly sequence: number;
  readonly records: readonly LogRecord[];
  readonly vdl: Lsn;
  /** When the writer's VDL got there: what lag is measured from. */
  readonly vdlAtUs: Micros;
  /** Groups that the volume has got by growing; null when nothing is new about that. */
  readonly geometry: GeometryMessage | null;
  /** Feedback is wanted at once. */
  readonly asks?: true;
}
/** The oldest point that any read on the replica may still need, and how much of the stream it has. */
export interface ReplicaFeedbackMessage {
  readonly type: 'FEEDBACK';
  readonly replica: ActorId;
  readonly sequence: number;
  readonly readPoint: Lsn;
  readonly lagUs?: Micros;
  /** Requests a part of the stream at once, to check that the writer is reachable. */
  readonly asks?: true;
}
export interface ReplicaAttachRequest {
  readonly type: 'ATTACH';
  readonly replica: ActorId;
  /** The last part of the stream that it has in order; null when its cache is empty. */
  readonly sequence: number | null;
  /** Whose stream that is: every writer counts its parts from the beginning. */
  readonly epoch: number;
}
export interface ReplicaAttachResponse {
  readonly type: 'ATTACHED';
  readonly epoch: number;
  readonly ranges: readonly TruncationRange[];
  readonly sequence: number;
  readonly vdl: Lsn;
  readonly vdlAtUs: Micros;
  readonly tails: readonly Lsn[];
  /** Groups that the volume has got by growing. */
  readonly geometry: GeometryMessage;
  readonly history: CommitHistory;
  /** Up to VDL, what brings a cache up to date; above it, where the replica's stream starts. */
  readonly records: readonly LogRecord[];
}

/** What a replica lacks, so that it can go on with the cache it has. */
export interface StreamResumedMessage {
  readonly type: 'RESUMED';
  readonly epoch: number;
  readonly parts: readonly RedoStreamMessage[];
  readonly vdl: Lsn;
  readonly vdlAtUs: Micros;
  /** Its read point counted all the time, so its read views are as good as ever. */
  readonly held: boolean;
}
/** A replica has been behind for too long to be given what it lacks: it has to restart. */
export interface FallenBehindMessage {
  readonly type: 'FALLEN_BEHIND';
  readonly epoch: number;
  readonly lagUs: Micros;
}

export interface QueryMessage {
  readonly type: 'QUERY';
  readonly session: SessionId;
  /** It opens the connection: nothing can be open on it yet. */
  readonly begins: boolean;
  /** The client addressed the cluster endpoint, so a replica must not run the statement. */
  readonly needsWriter?: boolean;
  readonly statement: Statement;
  readonly text: string;
}
export interface QueryReply {
  readonly type: 'REPLY';
  /** Null when no connection asked: bare records. */
  readonly session: SessionId | null;
  readonly result: QueryResult | null;
  readonly problem: string | null;
  /** The statement was not run, and why; null when it was. */
  readonly refused: 'not-serving' | 'no-connection' | 'busy' | 'read-only' | null;
  /** The connection is gone, and whatever was open on it. */
  readonly lost: boolean;
  readonly commit: { readonly txn: TxnId; readonly lsn: Lsn } | null;
  /** The statement ended the session's transaction implicitly: it was DDL, or its failure rolled everything back. */
  readonly endsTransaction?: true;
  /** A replica refused the statement, and the session could turn on write forwarding. */
  readonly canForward?: true;
  /** What the statement has asked for, and its client is to begin. */
  readonly fault?: SimulatedFault;
}

/** What a person, or the workload, asks a connection to do next. */
export interface SubmitStatementsMessage {
  readonly type: 'SUBMIT';
  readonly endpoint: ActorId;
  readonly statements: readonly Statement[];
  readonly text: string;
}
/** One mini-transaction of bare records, a transaction of its own: the log without a database. */
export interface RawWriteMessage {
  readonly type: 'RAW';
  /** One record for each, in order. */
  readonly pages: readonly PageNo[];
}
export interface SetWorkloadMessage {
  readonly type: 'SET_WORKLOAD';
  readonly workload: WorkloadConfig;
}
export interface WriteBurstMessage {
  readonly type: 'BURST';
  readonly count: number;
}
export interface ReadOnceMessage {
  readonly type: 'READ_ONCE';
  readonly endpoint: ActorId;
}

/** What a person, or an operator, asks of the control plane. */
export interface PromoteRequest {
  readonly type: 'PROMOTE';
  /** Null: the control plane chooses. */
  readonly target: ActorId | null;
}
export interface ReplaceSegmentsRequest {
  readonly type: 'REPLACE';
  /** A segment, or a host and all its segments. */
  readonly target: ActorId;
  readonly reason: 'suspected' | 'hot';
}
export interface PatchRequest {
  readonly type: 'PATCH';
  /** A host, a zone whose hosts take turns, or the writer. */
  readonly target: ActorId;
}
export interface ExtendedZoneLossMessage {
  readonly type: 'EXTENDED_LOSS';
  readonly az: Az;
  readonly on: boolean;
}
export interface RestoreVolumeRequest {
  readonly type: 'RESTORE_VOLUME';
  readonly toUs: Micros;
}
/** A stored page is damaged. */
export interface CorruptPageMessage {
  readonly type: 'CORRUPT';
  readonly page: PageNo;
}
