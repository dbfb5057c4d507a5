import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Micros } from '../../engine/time.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';

/**
 * Notes about a storage node's processing steps (SIGMOD'17 §3.3). Backup and scrubbing are in
 * `MaintenanceNote`.
 */
export type StorageNote =
  /** A batch of records was queued in the storage node's memory. */
  | {
      readonly type: 'received';
      readonly segment: SegmentId;
      readonly first: Lsn;
      readonly last: Lsn;
      readonly count: number;
    }
  | {
      readonly type: 'persisted';
      readonly segment: SegmentId;
      readonly host: HostId;
      readonly first: Lsn;
      readonly last: Lsn;
      readonly count: number;
      readonly sclFrom: Lsn;
      readonly sclTo: Lsn;
      readonly diskUs: Micros;
    }
  /**
   * The segment has a gap between LSNs `after` and `before`: it holds the record `before`, but not
   * that record's predecessor.
   */
  | {
      readonly type: 'gap-found';
      readonly segment: SegmentId;
      readonly after: Lsn;
      readonly before: Lsn;
    }
  | {
      readonly type: 'gossip-asked';
      readonly segment: SegmentId;
      readonly peer: SegmentId;
      readonly scl: Lsn;
    }
  | {
      readonly type: 'gossip-filled';
      readonly segment: SegmentId;
      readonly peer: SegmentId;
      readonly first: Lsn;
      readonly last: Lsn;
      readonly count: number;
      readonly sclFrom: Lsn;
      readonly sclTo: Lsn;
      /** True if the peer sent whole pages instead of redo records. */
      readonly byBlocks: boolean;
    }
  /** Redo records were coalesced into a new page version at LSN `to`. */
  | {
      readonly type: 'coalesced';
      readonly segment: SegmentId;
      readonly page: PageNo;
      readonly from: Lsn;
      readonly to: Lsn;
      readonly records: number;
    }
  /** The log up to `floor` was merged into base pages and discarded. */
  | {
      readonly type: 'collected';
      readonly segment: SegmentId;
      readonly floor: Lsn;
      readonly records: number;
    }
  | {
      readonly type: 'segment-state';
      readonly segment: SegmentId;
      readonly state: 'complete' | 'catching up' | 'down' | 'hydrating' | 'retired' | 'absent';
    };
