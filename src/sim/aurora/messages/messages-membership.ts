import type { Lsn } from '../../database/ids.ts';
import type { Micros } from '../../engine/time.ts';
import type { Epochs } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';

/**
 * Sent by the writer to the control plane when a segment stops acknowledging writes that its peers
 * acknowledge.
 */
export interface SuspectSegmentMessage {
  readonly type: 'SUSPECT';
  readonly segment: SegmentId;
}

/**
 * Sent by the writer to the control plane when a segment that is being replaced starts
 * acknowledging writes again.
 */
export interface SuspectRespondingMessage {
  readonly type: 'ANSWERS';
  readonly group: GroupId;
  readonly segment: SegmentId;
}

/** Sent by the control plane to ask a storage node to host and hydrate a replacement segment. */
export interface HostReplacementRequest {
  readonly type: 'CARRY';
  readonly segment: SegmentId;
  readonly order: SegmentCopyPlan;
}

/** Describes how to hydrate a replacement segment. */
export interface SegmentCopyPlan {
  /** The group's current membership, without the new segment. */
  readonly membership: Membership;
  readonly kind: 'full' | 'tail';
  /** The peers to copy from, in order of preference. */
  readonly sources: readonly SegmentId[];
  /** The time needed to copy a whole segment (SIGMOD'17 §2.2: 10 GB over 10 Gbit/s). */
  readonly copyUs: Micros;
}

/** Sent by a storage node to start hydrating a replacement segment that it hosts. */
export interface JoinGroupMessage {
  readonly type: 'JOIN';
  readonly order: SegmentCopyPlan;
}

/**
 * Sent by a replacement segment to the control plane once it has started copying and can accept
 * writes.
 */
export interface MemberJoinedMessage {
  readonly type: 'JOINED';
  readonly segment: SegmentId;
  readonly group: GroupId;
}

/** Sent by a replacement segment to request the next chunk of pages from a full segment. */
export interface CopyChunkRequest {
  readonly type: 'COPY';
  readonly segment: SegmentId;
  readonly part: number;
  readonly parts: number;
  readonly epochs: Epochs;
}

/** The peer's response to a `CopyChunkRequest`, which starts the transfer of that chunk. */
export interface CopyChunkResponse {
  readonly type: 'COPY_PART';
  readonly segment: SegmentId;
  readonly part: number;
}

/**
 * Carries a protection group's membership. When the control plane sends it to the group's segments,
 * it asks them to record the membership. Otherwise it announces a membership that is already
 * recorded.
 */
export interface MembershipMessage {
  readonly type: 'MEMBERSHIP';
  readonly membership: Membership;
  readonly geometry: number;
  /** The sender's volume epoch. A segment adopts this epoch together with the membership. */
  readonly volume: number;
}

/**
 * Sent by a segment to the control plane to confirm that it recorded a membership, and to report
 * its SCL.
 */
export interface MembershipRecordedMessage {
  readonly type: 'RECORDED';
  readonly segment: SegmentId;
  readonly group: GroupId;
  /** The membership epoch that the segment recorded. */
  readonly epoch: number;
  readonly scl: Lsn;
  /** The highest LSN that the segment holds, including records after a gap. */
  readonly highest: Lsn;
  /**
   * True if the segment has its base pages (or, for a tail segment, its log), so its SCL accurately
   * describes its contents.
   */
  readonly based: boolean;
}

/**
 * Requests a protection group's current membership from an actor that has presented a newer epoch.
 */
export interface MembershipRequest {
  readonly type: 'ASK_MEMBERSHIP';
  readonly group: GroupId;
}

/** Sent by a replaced segment to ask the control plane whether it can discard its data. */
export interface MemberRetiringMessage {
  readonly type: 'RETIRING';
  readonly segment: SegmentId;
  readonly group: GroupId;
}

/** Sent by the control plane to a replaced segment once its data is no longer needed. */
export interface EraseSegmentMessage {
  readonly type: 'ERASE';
  readonly group: GroupId;
}

/** Sent by a segment to its storage node after it has erased its data. */
export interface SegmentErasedMessage {
  readonly type: 'GONE';
  readonly segment: SegmentId;
}

/**
 * Sent by a storage node to the control plane once it is patched and its segments have caught up.
 */
export interface HostPatchedMessage {
  readonly type: 'PATCHED';
  readonly host: HostId;
}

/** Sent by a segment to its storage node once it has caught up. */
export interface SegmentReadyMessage {
  readonly type: 'READY';
  readonly segment: SegmentId;
}

/** Reports that a storage node is permanently lost (SIGMOD'18 §4.1: a monitoring agent). */
export interface HostLostMessage {
  readonly type: 'HOST_LOST';
  readonly host: HostId;
}

/**
 * A timer that fires once the usual failure detection delay has passed after the loss of a storage
 * node.
 */
export interface LostHostTimeoutMessage {
  readonly type: 'HOST_MISSED';
  readonly host: HostId;
}

/** A timer that makes the control plane recheck a protection group whose membership is changing. */
export interface RepairRoundMessage {
  readonly type: 'ROUND';
  readonly group: GroupId;
}
