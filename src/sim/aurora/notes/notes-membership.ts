import type { Lsn } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ReplaceReason } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import type { Az, HostId, SegmentId } from '../volume/topology.ts';

/**
 * The kind of step in a membership change. A replacement segment is `'added'`, and the change then
 * completes (`'forward'`) or is rolled back (`'back'`). The other steps exclude an AZ from the
 * quorum or include it again.
 */
export type MembershipStep =
  | 'added'
  | 'forward'
  | 'back'
  | 'leaving the zone'
  | 'without the zone'
  | 'returning to the zone'
  | 'with the zone'
  | 'keeping the zone';

/**
 * Notes about protection group membership: suspected segments, repair and changes of the quorum
 * model (SIGMOD'18 §4).
 */
export type MembershipNote =
  | {
      readonly type: 'suspected';
      readonly group: GroupId;
      readonly segment: SegmentId;
      readonly by: ActorId;
    }
  /**
   * The control plane chose a storage node for a replacement segment. `segment` is the new segment,
   * and `instead` is the one being replaced.
   */
  | {
      readonly type: 'host-chosen';
      readonly group: GroupId;
      readonly segment: SegmentId;
      readonly instead: SegmentId;
      readonly reason: ReplaceReason;
    }
  /** No storage node in the AZ can host a replacement for the segment. */
  | {
      readonly type: 'no-host';
      readonly group: GroupId;
      readonly segment: SegmentId;
      readonly az: Az;
    }
  /** The metadata service stored a new membership for the group. */
  | {
      readonly type: 'membership';
      readonly group: GroupId;
      readonly epoch: number;
      readonly step: MembershipStep;
      /**
       * The segment that this step adds, moves into the slot, or leaves in the slot. Null if the
       * step concerns a whole AZ.
       */
      readonly subject: SegmentId | null;
      readonly instead: SegmentId | null;
      readonly write: string;
      readonly read: string;
    }
  /**
   * A quorum of segments recorded the membership, so requests with an older epoch can no longer
   * succeed.
   */
  | {
      readonly type: 'membership-recorded';
      readonly group: GroupId;
      readonly epoch: number;
      readonly segments: readonly SegmentId[];
      /**
       * True if a write quorum recorded the membership. False if only a read quorum did, because no
       * more segments are available.
       */
      readonly byWriteQuorum: boolean;
    }
  | {
      readonly type: 'membership-adopted';
      readonly actor: ActorId;
      readonly group: GroupId;
      readonly epoch: number;
    }
  /** A replacement segment finished copying one chunk of its pages. */
  | {
      readonly type: 'copied';
      readonly segment: SegmentId;
      readonly source: SegmentId;
      readonly part: number;
      readonly parts: number;
    }
  /** A replacement segment is hydrated and counts toward the read quorum. */
  | {
      readonly type: 'hydrated';
      readonly group: GroupId;
      readonly segment: SegmentId;
      readonly scl: Lsn;
      /** The highest LSN that could have been durable when the segment joined. */
      readonly joinedAt: Lsn;
    }
  /** All protection groups finished excluding an AZ from their quorums, or including it again. */
  | {
      readonly type: 'geometry';
      readonly epoch: number;
      readonly az: Az;
      readonly state: 'given up' | 'taken back';
    }
  /**
   * A storage node restarted for a patch, or finished catching up after it. `left` is the number of
   * nodes still to be patched.
   */
  | {
      readonly type: 'patch';
      readonly host: HostId;
      readonly state: 'begun' | 'done';
      readonly left: number;
      readonly tookUs: Micros;
    };
