import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import type { RecoveredPoints, RecoveryResponse } from '../volume/recovery-points.ts';
import type { SegmentId } from '../volume/topology.ts';

/** One member's answer to the recovery read. */
export interface SegmentRecoveryResponse extends RecoveryResponse {
  readonly segment: SegmentId;
}

/** What recovery has heard of one group. */
export interface GroupRecoveryPoll {
  readonly responses: readonly SegmentRecoveryResponse[];
  /** Members that have recorded the truncation range. */
  readonly truncated: readonly SegmentId[];
}

/** Up to where the cache of an instance that was promoted or restarted is current. */
export interface WarmCachePoints {
  readonly vdl: Lsn;
  /** By group, its last record at or below that. */
  readonly tails: readonly Lsn[];
}

/** What an instance that opens the volume has found out so far. Memory: a crash begins it anew. */
export interface RecoveryState {
  /** The epoch that its claim follows upon. */
  readonly expectedEpoch: number;
  readonly sinceUs: Micros;
  /** Null when the cache is empty. */
  readonly warmCache: WarmCachePoints | null;
  readonly polls: readonly GroupRecoveryPoll[];
  /** Every group has a read quorum: late answers are waited for a little longer. */
  readonly hasReadQuorums: boolean;
  readonly points: RecoveredPoints | null;
  /** What it annuls; null until that is known. */
  readonly range: TruncationRange | null;
  /** The control plane has it on record, so segments may hear of it. */
  readonly isRangeRecorded: boolean;
  /** Pages of the catalogue and of undo: those it needs, and those it has. */
  readonly neededPages: readonly PageNo[];
  readonly pages: readonly Page[];
  /** Every other instance of the cluster. */
  readonly otherInstances: readonly ActorId[];
}
