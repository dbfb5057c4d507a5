import type { Lsn } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';

/**
 * Sent by an instance to the control plane to request the volume's geometry. If `full` is true, it
 * also requests a new protection group.
 */
export interface GeometryRequest {
  readonly type: 'ASK_GEOMETRY';
  /** The number of protection groups in the instance's current geometry. */
  readonly groups: number;
  /** True if none of those groups has a free page. */
  readonly full: boolean;
}

/** The user's request for a new protection group, or for a queue of `count` groups. */
export interface GrowRequest {
  readonly type: 'GROW';
  readonly count?: number;
}

/**
 * Lists the protection groups that were added to the volume after those that the receiver already
 * has (SIGMOD'18 §4.1: volume geometry).
 */
export interface GeometryMessage {
  readonly type: 'GEOMETRY';
  readonly epoch: number;
  readonly groups: readonly NewGroupSpec[];
}

/**
 * A newly added protection group. It starts with only free pages and an empty log, and is complete
 * up to `lsn`, the volume's initial LSN.
 */
export interface NewGroupSpec {
  readonly membership: Membership;
  readonly lsn: Lsn;
}

/** Sent by the control plane to ask a storage node to host a segment of a new protection group. */
export interface HostSegmentRequest {
  readonly type: 'HOST';
  readonly segment: SegmentId;
  readonly founding: InitialSegmentState;
}

interface InitialSegmentState extends NewGroupSpec {
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
  readonly pages: readonly Page[];
}

/** Sent by a storage node to initialize a segment that it has started to host. */
export interface InitSegmentMessage {
  readonly type: 'FOUND';
  readonly founding: InitialSegmentState;
}

/**
 * Sent by a segment of a new protection group to the control plane to confirm that the segment
 * exists.
 */
export interface SegmentHostedMessage {
  readonly type: 'HOSTED';
  readonly group: GroupId;
  readonly segment: SegmentId;
  /** The segment's volume epoch. The segment rejects writers with an older epoch. */
  readonly volume: number;
}
