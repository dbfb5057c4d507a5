import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { Micros } from '../../engine/time.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';

/** A storage node task that has lower priority than reads and writes (SIGMOD'17 §3.3). */
export type BackgroundStep = 'coalesce' | 'back-up' | 'collect' | 'scrub';

/**
 * The writer's VDL and the time at which it was reached. A point-in-time restore uses these to map
 * a time to an LSN.
 */
export interface VdlTimestamp {
  readonly vdl: Lsn;
  readonly atUs: Micros;
}

/** What the writer sends to a group's segments with every batch. */
export interface ConsistencyPoints {
  readonly group: GroupId;
  readonly epochs: Epochs;
  /** The truncation ranges of past recoveries, included for segments that missed them. */
  readonly ranges: readonly TruncationRange[];
  /** The writer's VDL. Segments store it as a lower bound for a later recovery. */
  readonly vdl: Lsn;
  /** The time at which the writer reached `vdl`. */
  readonly vdlAtUs: Micros;
  /** The protection group minimum read point: no future read will use a lower LSN. */
  readonly pgmrpl: Lsn;
  /** Every segment in the group is complete up to this LSN, so no gossip is needed below it. */
  readonly allCompleteTo: Lsn;
}

/**
 * Carries the writer's consistency points without any records. It is sent to the segments of an
 * idle group, which would otherwise not find out that their last records became durable (protocol
 * choice).
 */
export interface ConsistencyPointsMessage extends ConsistencyPoints {
  readonly type: 'POINTS';
  /** Set if the writer is about to suspect the segment, unless it replies with its SCL. */
  readonly needsAck?: true;
}

/**
 * Sent by a segment to back up its protection group's log to the object store (SIGMOD'17 §3.3 step
 * 6).
 */
export interface BackupUploadRequest {
  readonly type: 'STAGE';
  readonly segment: SegmentId;
  readonly group: GroupId;
  /** The group's segments, which the object store notifies of the backup's progress. */
  readonly members: readonly SegmentId[];
  /** A contiguous run of the group's durable records. */
  readonly records: readonly LogRecord[];
  /** The page versions written since this segment's previous upload. */
  readonly blocks: readonly Page[];
  /** The times at which the VDL advanced, oldest first. */
  readonly marks: readonly VdlTimestamp[];
}

/**
 * Confirms that the object store has the group's log up to `upTo`, no matter which segment uploaded
 * it.
 */
export interface BackupUploadAck {
  readonly type: 'STAGED';
  readonly group: GroupId;
  readonly upTo: Lsn;
}

/**
 * Sent by a segment to request a page version from a peer, after its own copy fails the checksum.
 */
export interface FetchBlockRequest {
  readonly type: 'FETCH_BLOCK';
  readonly segment: SegmentId;
  readonly page: PageNo;
  readonly lsn: Lsn;
}

/**
 * The response to a `FetchBlockRequest`. `image` is the page as of the requested LSN, or as of the
 * peer's garbage collection floor if that is higher. It is null if the peer cannot provide the
 * page.
 */
export interface FetchBlockResponse {
  readonly type: 'BLOCK';
  readonly segment: SegmentId;
  readonly page: PageNo;
  readonly lsn: Lsn;
  readonly image: Page | null;
  readonly epochs: Epochs;
}

/**
 * The data for a restored volume: the pages of a snapshot, and the log from that snapshot up to the
 * restore point.
 */
export interface RestoreDataMessage {
  readonly type: 'RESTORE';
  /** The requested restore time. */
  readonly wantedUs: Micros;
  /** The chosen restore point: a VDL and the time at which it was reached. */
  readonly mark: VdlTimestamp;
  /**
   * True if the backup does not reach the requested time, so the latest restorable point was
   * chosen.
   */
  readonly isLatest: boolean;
  readonly groups: readonly RestoredGroup[];
}

export interface RestoredGroup {
  readonly group: GroupId;
  readonly pages: readonly Page[];
  /** The records to apply to `pages`, in LSN order. */
  readonly records: readonly LogRecord[];
}
