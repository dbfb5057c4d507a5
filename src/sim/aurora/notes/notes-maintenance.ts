import type { Lsn, PageNo } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupId } from '../volume/record.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';

/**
 * Notes about volume maintenance: backup, restore, scrubbing, page repair, deferred background work
 * and quorum loss.
 */
export type MaintenanceNote =
  /** A segment uploaded durable redo records and page versions to the object store. */
  | {
      readonly type: 'staged';
      readonly segment: SegmentId;
      readonly first: Lsn;
      readonly last: Lsn;
      readonly count: number;
      readonly blocks: number;
    }
  /** The object store's copy of the group's log advanced to LSN `to`. */
  | { readonly type: 'backed-up'; readonly group: GroupId; readonly from: Lsn; readonly to: Lsn }
  /** An injected fault corrupted a page version on disk. */
  | {
      readonly type: 'block-damaged';
      readonly segment: SegmentId;
      readonly page: PageNo;
      readonly lsn: Lsn;
    }
  /** A stored page version failed its checksum and is no longer used. */
  | {
      readonly type: 'block-bad';
      readonly segment: SegmentId;
      readonly page: PageNo;
      readonly lsn: Lsn;
      readonly sum: number;
      readonly expected: number;
      readonly found: 'read' | 'scrub' | 'coalesce' | 'collect' | 'back-up';
    }
  /** A corrupted page version was replaced with a peer's copy. */
  | {
      readonly type: 'block-repaired';
      readonly segment: SegmentId;
      readonly peer: SegmentId;
      readonly page: PageNo;
      readonly lsn: Lsn;
      readonly tookUs: Micros;
    }
  | {
      readonly type: 'scrubbed';
      readonly segment: SegmentId;
      readonly blocks: number;
      readonly bad: number;
    }
  /** A storage node deferred background work because its disk is busy with reads and writes. */
  | {
      readonly type: 'background-deferred';
      readonly host: HostId;
      readonly waiting: number;
      readonly queue: number;
    }
  /**
   * A storage node started or stopped throttling. It throttles reads and writes while its
   * background work is overdue.
   */
  | {
      readonly type: 'throttled';
      readonly host: HostId;
      readonly on: boolean;
      readonly waiting: number;
    }
  /**
   * Too few segments of a group respond for writes to become durable. `heard` lists those that do
   * respond.
   */
  | {
      readonly type: 'write-quorum-lost';
      readonly group: GroupId;
      readonly heard: readonly SegmentId[];
    }
  | {
      readonly type: 'write-quorum-regained';
      readonly group: GroupId;
      readonly waitedUs: Micros;
    }
  /** Too few segments of a group respond for recovery or repair to proceed. */
  | {
      readonly type: 'read-quorum-lost';
      readonly group: GroupId;
      readonly heard: readonly SegmentId[];
    }
  | {
      readonly type: 'read-quorum-regained';
      readonly group: GroupId;
      readonly heard: readonly SegmentId[];
    }
  /**
   * A restore from backup started. The restore point is `lsn`, which was the VDL at time `atUs`.
   */
  | {
      readonly type: 'restore-begun';
      readonly volume: ActorId;
      readonly lsn: Lsn;
      readonly atUs: Micros;
      readonly wantedUs: Micros;
      readonly isLatest: boolean;
      readonly groups: number;
    }
  /** The pages of one protection group of the restored volume were rebuilt. */
  | {
      readonly type: 'group-restored';
      readonly volume: ActorId;
      readonly group: GroupId;
      readonly pages: number;
      readonly records: number;
    }
  /** The restored volume is ready to serve reads. */
  | {
      readonly type: 'volume-restored';
      readonly volume: ActorId;
      readonly lsn: Lsn;
      readonly atUs: Micros;
      readonly wantedUs: Micros;
      readonly records: number;
    };
