import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { HostId, SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { SessionId, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';

/** The stages of a write's way, in their order. */
export type TraceStageKind =
  | 'statement'
  | 'records'
  | 'sent'
  | 'stored'
  | 'acknowledged'
  | 'durable'
  | 'returned'
  | 'replicas'
  | 'stragglers';

/** One thing that happened to the write. */
export interface TracePoint {
  /** The instance, host or client it happened at. */
  readonly actor: ActorId;
  readonly segment: SegmentId | null;
  readonly at: Position;
  readonly text: string;
}

export interface TraceStage {
  readonly kind: TraceStageKind;
  readonly title: string;
  readonly done: boolean;
  /** When the stage was finished; null before. */
  readonly doneAt: Position | null;
  readonly points: readonly TracePoint[];
}

/** That a copy has all that a write put into its protection group. */
export interface SegmentAck {
  readonly segment: SegmentId;
  readonly host: HostId;
  readonly at: Position;
  /** It completed the write quorum. */
  readonly completesQuorum: boolean;
}

/** How a transaction ended that nobody was told of as committed. */
export type TransactionFailure = 'rolled back' | 'lost' | 'unheard';

/** One write on its way, as far as it has come. */
export interface TransactionTrace {
  readonly txn: TxnId;
  /** The connection it was asked on; null when it has none. */
  readonly session: SessionId | null;
  /** What it wrote, oldest first. */
  readonly records: readonly LogRecord[];
  /** Copies that the writer has heard of, in that order. */
  readonly acks: readonly SegmentAck[];
  readonly stages: readonly TraceStage[];
  /** The first stage that is not done: where the eye belongs. Null when all is done. */
  readonly currentStage: TraceStageKind | null;
  readonly failure: TransactionFailure | null;
}

/** What has to be known beside the events. */
export interface TraceTarget {
  readonly txn: TxnId;
  readonly replicas: readonly ActorId[];
  hostOf(segment: SegmentId): HostId;
}

/** What each stage is called. */
export const TRACE_STAGE_TITLES: Readonly<Record<TraceStageKind, string>> = {
  statement: 'The statement arrives',
  records: 'The writer generates redo records',
  sent: 'The writer sends them to storage',
  stored: 'Storage nodes write them to disk',
  acknowledged: 'A write quorum acknowledges',
  durable: 'The VDL reaches the commit record',
  returned: 'The writer acknowledges the commit',
  replicas: 'Replicas see the change',
  stragglers: 'The remaining segments catch up',
};
