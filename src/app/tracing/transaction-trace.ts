/**
 * Traces one transaction along the write path, from its statement through the write quorum and the
 * commit to the replicas and the remaining segments.
 *
 * This file defines the result, `TransactionTrace`. `TransactionReader` locates the transaction in
 * the run with the binary search in `find-event.ts` and the comparators in `find-record.ts`. It
 * then passes the events to a `TransactionTracer`, which records when each stage completes.
 */
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { HostId, SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { SessionId, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';

export type TraceStageKind = keyof typeof TRACE_STAGE_TITLES;

/**
 * An acknowledgment that a segment has all of the transaction's records for its protection group.
 */
export interface SegmentAck {
  readonly segment: SegmentId;
  readonly host: HostId;
  readonly at: Position;
  /** True if this ack completed the write quorum. */
  readonly completesQuorum: boolean;
}

/**
 * What kept a transaction from an ordinary commit. `no reply` means that the writer failed, and
 * recovery has yet to decide between `survived` and `lost`. `commit lost` needs an unsafe quorum rule.
 */
export type TransactionFailure = 'rolled back' | 'no reply' | 'survived' | 'lost' | 'commit lost';

export const FAILURE_LABELS: Readonly<Record<TransactionFailure, string>> = {
  'rolled back': 'Rolled back: later redo records undo its changes',
  'no reply': 'The writer failed before it could reply to the client',
  survived: 'Survived recovery, although it was never reported as committed',
  lost: 'Lost when the writer failed, and never reported as committed',
  'commit lost': 'Lost in recovery, although it was reported as committed',
};

/** The progress of one transaction along the write path. */
export interface TransactionTrace {
  readonly txn: TxnId;
  /** The session that ran the transaction, or null for records written without SQL. */
  readonly session: SessionId | null;
  /** The text of each statement, oldest first. */
  readonly statements: readonly string[];
  /** The transaction's redo records, oldest first. */
  readonly records: readonly LogRecord[];
  /** The segment acks, in the order in which the writer received them. */
  readonly acks: readonly SegmentAck[];
  /** The position at which each stage completed. An incomplete stage has no entry. */
  readonly doneAt: Readonly<Partial<Record<TraceStageKind, Position>>>;
  readonly failure: TransactionFailure | null;
}

/** The transaction to trace, with the cluster information that the events do not contain. */
export interface TraceTarget {
  readonly txn: TxnId;
  readonly replicas: readonly ActorId[];
  isWriteQuorum(group: GroupId, segments: readonly SegmentId[]): boolean;
}

/** The stages of the write path, in order. */
export const TRACE_STAGE_TITLES = {
  statement: 'The statement arrives',
  records: 'The writer generates redo records',
  sent: 'The writer sends them to storage',
  stored: 'Storage nodes write them to disk',
  acknowledged: 'A write quorum acknowledges',
  durable: 'The VDL reaches the commit record',
  returned: 'The writer acknowledges the commit',
  replicas: 'Replicas see the change',
  stragglers: 'The remaining copies catch up',
};

export const TRACE_STAGES = Object.keys(TRACE_STAGE_TITLES) as readonly TraceStageKind[];
