/**
 * The messages that the actors of a simulated Aurora cluster exchange. Each is a plain, immutable
 * object identified by its `type`. This file covers writes, page reads, gossip, the redo stream to
 * replicas, queries and operator commands (SIGMOD'17 §3 and §4). `recovery-messages.ts` covers
 * crash recovery and failover. The `messages-*.ts` files cover membership changes, volume growth,
 * backup and scrubbing, write forwarding and fault injection. `reply.ts` builds replies to clients.
 */

import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { CommitHistory } from '../../database/reads/commit-history.ts';
import type { ErrorCode, QueryResult, Statement } from '../../database/statements/statement.ts';
import type { WorkloadConfig } from '../../database/workload.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { Az, SegmentId } from '../volume/topology.ts';
import type { CpuReport } from './cpu-usage.ts';
import type { SimulatedFault } from './messages-faults.ts';
import type { GeometryMessage } from './messages-growth.ts';
import type { BackgroundStep, ConsistencyPoints } from './messages-maintenance.ts';

/** A batch (boxcar) of redo records for one segment, ordered by LSN (SIGMOD'17 §3.2). */
export interface WriteBatchMessage extends ConsistencyPoints {
  readonly type: 'WRITE';
  readonly batch: number;
  readonly records: readonly LogRecord[];
}

/** Acknowledges that a segment has persisted a batch, and reports the segment's SCL. */
export interface WriteAckMessage {
  readonly type: 'ACK';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly scl: Lsn;
  /** The LSNs that were just persisted. Used only when the PGCL is computed per record. */
  readonly got: readonly Lsn[];
  readonly epochs: Epochs;
}

export interface ReadPageRequest {
  readonly type: 'READ_PAGE';
  readonly request: number;
  readonly page: PageNo;
  readonly readPoint: Lsn;
  /**
   * The LSN of the group's last record at or below the read point. The segment must be complete up
   * to this LSN to serve the read.
   */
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

export type StaleEpochReason =
  'stale-volume-epoch' | 'stale-membership-epoch' | 'stale-geometry-epoch';

/**
 * Rejects a request that carries a stale epoch, and reports the segment's current epochs. Page
 * reads use `ReadRefusedMessage` instead.
 */
export interface StaleEpochRefusal {
  readonly type: 'REFUSED';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly reason: StaleEpochReason;
  readonly epochs: Epochs;
}

/**
 * Reports a segment's SCL to a peer. The SCL is all that the peer needs to determine which records
 * to send back.
 */
export interface GossipMessage {
  readonly type: 'GOSSIP';
  readonly segment: SegmentId;
  readonly scl: Lsn;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

/**
 * The response to a `GossipMessage`: the missing records, or base pages if those records were
 * garbage-collected. It is empty if the sender has nothing newer.
 */
export interface GossipFillMessage {
  readonly type: 'GOSSIP_FILL';
  readonly segment: SegmentId;
  readonly scl: Lsn;
  /**
   * The LSN up to which the sender has merged its log into base pages. It is 0 for a tail segment,
   * which stores no pages.
   */
  readonly folded: Lsn;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
  readonly records: readonly LogRecord[];
  /**
   * Base pages as of `floor`, the sender's garbage collection floor. Sent only to a peer whose SCL
   * is below that floor.
   */
  readonly blocks: {
    readonly floor: Lsn;
    /** The LSN of the group's last record at or below `floor`. */
    readonly tail: Lsn;
    readonly pages: readonly Page[];
  } | null;
}

/** Queues a read or write on the disk that all segments of a storage node share. */
export interface DiskRequest {
  readonly type: 'DISK';
  readonly segment: SegmentId;
  readonly job: DiskJob;
}
export type DiskJob =
  | { readonly kind: 'write'; readonly write: WriteBatchMessage; readonly from: ActorId }
  | { readonly kind: 'fill'; readonly fill: GossipFillMessage }
  | { readonly kind: 'read'; readonly read: number }
  /** Low-priority work that waits until the disk is idle. */
  | { readonly kind: 'background'; readonly step: BackgroundStep };
export interface DiskDoneMessage {
  readonly type: 'DISK_DONE';
  readonly job: DiskJob;
  /** The total of queueing time and service time. */
  readonly tookUs: Micros;
}

/**
 * Carries redo from the writer to a replica in whole mini-transactions, with the VDL as a control
 * record (SIGMOD'18 §3.3).
 */
export interface RedoStreamMessage {
  readonly type: 'STREAM';
  /** The volume epoch of the sending writer. */
  readonly epoch: number;
  readonly sequence: number;
  readonly records: readonly LogRecord[];
  readonly vdl: Lsn;
  /** The time at which the writer reached `vdl`. Replica lag is measured from this time. */
  readonly vdlAtUs: Micros;
  /** The protection groups added by volume growth, or null if the geometry has not changed. */
  readonly geometry: GeometryMessage | null;
  /** The only replica that evicts pages on a timer. See `replica/cache-pressure.ts`. */
  readonly evictor?: ActorId;
  /** Requests immediate feedback from the replica. */
  readonly asks?: true;
}
/**
 * Sent by a replica to the writer. It reports the oldest read point that the replica may still
 * need, and its position in the redo stream.
 */
export interface ReplicaFeedbackMessage {
  readonly type: 'FEEDBACK';
  readonly replica: ActorId;
  readonly sequence: number;
  readonly readPoint: Lsn;
  readonly lagUs?: Micros;
  readonly cpu?: CpuReport;
  /** Requests an immediate stream message, to check that the writer is reachable. */
  readonly asks?: true;
}
export interface ReplicaAttachRequest {
  readonly type: 'ATTACH';
  readonly replica: ActorId;
  /**
   * The sequence number of the last stream message that the replica received in order, or null if
   * its cache is empty.
   */
  readonly sequence: number | null;
  /** The volume epoch that `sequence` belongs to. Each new writer restarts the sequence numbers. */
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
  /** The protection groups added by volume growth. */
  readonly geometry: GeometryMessage;
  readonly history: CommitHistory;
  /**
   * Records at or below the VDL update the replica's cached pages. Records above the VDL are the
   * start of its redo stream.
   */
  readonly records: readonly LogRecord[];
}

/**
 * Carries the stream messages that a replica missed, so that it can resume without discarding its
 * cache.
 */
export interface StreamResumedMessage {
  readonly type: 'RESUMED';
  readonly epoch: number;
  readonly parts: readonly RedoStreamMessage[];
  readonly vdl: Lsn;
  readonly vdlAtUs: Micros;
  /**
   * True if the writer kept holding back garbage collection at the replica's read point throughout
   * the interruption, so the replica's read views are still valid.
   */
  readonly held: boolean;
}
/**
 * Sent to a replica that has lagged for too long, and must restart: by the writer if the replica
 * asks to resume the redo stream, or by the control plane if it still gets no redo.
 */
export interface FallenBehindMessage {
  readonly type: 'FALLEN_BEHIND';
  readonly epoch: number;
  readonly lagUs: Micros;
}

export interface QueryMessage {
  readonly type: 'QUERY';
  readonly session: SessionId;
  /** True if this query opens a new connection, which cannot have a transaction in progress. */
  readonly begins: boolean;
  /** The client addressed the cluster endpoint, so a replica must not run the statement. */
  readonly needsWriter?: boolean;
  readonly statement: Statement;
  readonly text: string;
}
export interface QueryReply {
  readonly type: 'REPLY';
  /** Null for a reply to a raw log write, which has no session. */
  readonly session: SessionId | null;
  readonly result: QueryResult | null;
  readonly problem: string | null;
  readonly code?: ErrorCode;
  /** The reason that the statement was not run, or null if it was run. */
  readonly refused: 'not-serving' | 'no-connection' | 'busy' | 'read-only' | null;
  /** True if the connection was lost, along with any open transaction. */
  readonly lost: boolean;
  readonly commit: { readonly txn: TxnId; readonly lsn: Lsn } | null;
  /**
   * True if the statement implicitly ended the session's transaction, because it was DDL or because
   * its failure caused a full rollback.
   */
  readonly endsTransaction?: true;
  /** True if a replica refused the statement, but the session could enable write forwarding. */
  readonly canForward?: true;
  /** The fault requested by an `ALTER SYSTEM SIMULATE` statement. The client starts the fault. */
  readonly fault?: SimulatedFault;
}

/** Sent by the user or the workload to give a client its next statements. */
export interface SubmitStatementsMessage {
  readonly type: 'SUBMIT';
  readonly endpoint: ActorId;
  /** The instance that the cluster endpoint resolves to, in case a connection has to be opened. */
  readonly writer: ActorId;
  readonly statements: readonly Statement[];
  readonly text: string;
}
/**
 * Writes raw log records without going through SQL. The records form one mini-transaction, which
 * commits as its own transaction.
 */
export interface RawWriteMessage {
  readonly type: 'RAW';
  /** The pages to write to. One record is generated for each, in order. */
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
/** Starts the first of `count` writes that are spread evenly in time. */
export interface PacedWriteMessage {
  readonly type: 'PACED_WRITE';
  readonly count: number;
  readonly perSecond: number;
}
export interface ReadOnceMessage {
  readonly type: 'READ_ONCE';
  readonly endpoint: ActorId;
}

/** Makes the load generator leave one row alone. */
export interface ReserveRowMessage {
  readonly type: 'RESERVE_ROW';
  readonly id: number;
}

/** Asks the control plane to fail over to another instance. */
export interface PromoteRequest {
  readonly type: 'PROMOTE';
  /** The instance to promote, or null to let the control plane choose. */
  readonly target: ActorId | null;
}
export interface ReplaceSegmentsRequest {
  readonly type: 'REPLACE';
  /** A segment, or a storage node to replace all of its segments. */
  readonly target: ActorId;
  readonly reason: 'suspected' | 'hot';
}
export interface PatchRequest {
  readonly type: 'PATCH';
  /** A storage node, the writer, or an AZ whose storage nodes are then patched one at a time. */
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
/** Corrupts a stored page. */
export interface CorruptPageMessage {
  readonly type: 'CORRUPT';
  readonly page: PageNo;
}
