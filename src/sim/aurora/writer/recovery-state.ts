import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { Vector } from '../../engine/containers/vector.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import type { RecoveredPoints, RecoveryResponse } from '../volume/recovery-points.ts';
import type { SegmentId } from '../volume/topology.ts';

export interface SegmentRecoveryResponse extends RecoveryResponse {
  readonly segment: SegmentId;
}

export interface GroupRecoveryPoll {
  readonly responses: readonly SegmentRecoveryResponse[];
  /** Members that have recorded the truncation range. */
  readonly truncated: readonly SegmentId[];
}

/** The LSNs up to which the buffer cache of a promoted or restarted instance is current. */
export interface WarmCachePoints {
  readonly vdl: Lsn;
  /** For each group, the LSN of its last record at or below `vdl`. */
  readonly tails: readonly Lsn[];
}

/**
 * The progress of an instance that is recovering the volume. It is kept only in memory, so recovery
 * starts over after a crash.
 */
export interface RecoveryState {
  /** The volume epoch that this instance believes is current. It claims the next one. */
  readonly expectedEpoch: number;
  readonly sinceUs: Micros;
  /** Null when the cache is empty. */
  readonly warmCache: WarmCachePoints | null;
  readonly polls: Vector<GroupRecoveryPoll>;
  /** True once every group has a read quorum. Recovery then waits briefly for late responses. */
  readonly hasReadQuorums: boolean;
  readonly points: RecoveredPoints | null;
  /** The LSN range to annul, or null until it is computed. */
  readonly range: TruncationRange | null;
  /**
   * True once the control plane has recorded the range. Only then may the range be sent to the
   * segments.
   */
  readonly isRangeRecorded: boolean;
  /** The catalog and undo pages that recovery needs. `pages` holds those fetched so far. */
  readonly neededPages: readonly PageNo[];
  readonly pages: readonly Page[];
  readonly otherInstances: readonly ActorId[];
}
