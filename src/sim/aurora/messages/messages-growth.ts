import type { Lsn } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';

/** An instance to the control plane: what the volume consists of, and one more group if `full`. */
export interface GeometryRequest {
  readonly type: 'ASK_GEOMETRY';
  /** Groups that it knows of. */
  readonly groups: number;
  /** None of them has a free page left. */
  readonly full: boolean;
}

/** The groups that were appended after those that the asker knows (SIGMOD'18 §4.1: volume geometry). */
export interface GeometryMessage {
  readonly type: 'GEOMETRY';
  readonly epoch: number;
  readonly groups: readonly NewGroupSpec[];
}

/** A group as it begins: free pages, no log, complete to the LSN that the volume began at. */
export interface NewGroupSpec {
  readonly membership: Membership;
  readonly lsn: Lsn;
}

/** The control plane to a host: carry this segment of a new group. */
export interface HostSegmentRequest {
  readonly type: 'HOST';
  readonly segment: SegmentId;
  readonly founding: InitialSegmentState;
}

/** What a segment of a new group begins with. */
interface InitialSegmentState extends NewGroupSpec {
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
  readonly pages: readonly Page[];
}

/** A host to the segment that it carries from now on. */
export interface InitSegmentMessage {
  readonly type: 'FOUND';
  readonly founding: InitialSegmentState;
}

/** A segment of a new group to the control plane: it is there. */
export interface SegmentHostedMessage {
  readonly type: 'HOSTED';
  readonly group: GroupId;
  readonly segment: SegmentId;
  /** The volume epoch that it refuses older writers by. */
  readonly volume: number;
}
