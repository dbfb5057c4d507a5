import type { Lsn } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { Az, SegmentId } from '../volume/topology.ts';

/** "Which part do I play?", of an instance that has just started. `boot` counts its starts. */
export interface RegisterInstanceRequest {
  readonly type: 'REGISTER';
  readonly instance: ActorId;
  readonly boot: number;
}
/** "This one is the writer, or is to become it, after volume epoch `epoch`." */
export interface RoleAssignmentMessage {
  readonly type: 'ROLE';
  readonly boot: number;
  readonly writer: ActorId;
  readonly epoch: number;
}

/** "I want to open the volume for writing, in the epoch after `expected`": a compare-and-set. */
export interface OpenVolumeRequest {
  readonly type: 'OPEN_VOLUME';
  readonly instance: ActorId;
  readonly boot: number;
  readonly expected: number;
}
/** The epoch is yours, and this is what the volume is made of. */
export interface VolumeOpenedMessage {
  readonly type: 'VOLUME_OPENED';
  readonly boot: number;
  readonly epoch: number;
  readonly geometry: number;
  readonly memberships: readonly Membership[];
  readonly ranges: readonly TruncationRange[];
  /** Every instance of the cluster. */
  readonly instances: readonly ActorId[];
}
/** Somebody else has the volume, or is to have it. */
export interface VolumeRefusedMessage {
  readonly type: 'VOLUME_REFUSED';
  readonly boot: number;
}

/** The read of recovery: with it, a segment promises to listen to no older epoch (SIGMOD'18 §2.4). */
export interface RecoveryReadRequest {
  readonly type: 'RECOVERY_READ';
  readonly group: GroupId;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
  /** Records above this are wanted even if durable: for a cache that is current up to there. */
  readonly above: Lsn | null;
}
export interface RecoveryReadResponse {
  readonly type: 'RECOVERY_STATE';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly epochs: Epochs;
  readonly scl: Lsn;
  /** The writer's VDL as last heard. */
  readonly hint: Lsn;
  /** The group's last record at or below where `records` begin. */
  readonly tail: Lsn;
  readonly records: readonly LogRecord[];
}

/** The truncation range of a recovery, to be recorded before any segment hears of it. */
export interface RecordTruncationRequest {
  readonly type: 'RECORD_RANGE';
  readonly instance: ActorId;
  readonly boot: number;
  readonly range: TruncationRange;
  /** Where each group ends now, by its number. */
  readonly tails: readonly Lsn[];
}
export interface RecordTruncationResponse {
  readonly type: 'RANGE_RECORDED';
  readonly epoch: number;
  readonly ranges: readonly TruncationRange[];
}
export interface TruncateRequest {
  readonly type: 'TRUNCATE';
  readonly group: GroupId;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}
export interface TruncateResponse {
  readonly type: 'TRUNCATED';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly epochs: Epochs;
  readonly scl: Lsn;
}

/** "I have the volume open, in this epoch." */
export interface VolumeReadyMessage {
  readonly type: 'VOLUME_READY';
  readonly instance: ActorId;
  readonly epoch: number;
}
/** "Where is the writer?" */
export interface ResolveEndpointRequest {
  readonly type: 'RESOLVE';
}
/** Where the cluster endpoint leads. */
export interface EndpointMessage {
  readonly type: 'ENDPOINT';
  readonly writer: ActorId;
  readonly epoch: number;
}
/** "I live", now and then, of every instance. */
export interface HeartbeatMessage {
  readonly type: 'HEARTBEAT';
  readonly instance: ActorId;
  readonly role: 'writer' | 'replica';
  readonly epoch: number;
}
/** "Become the writer, after volume epoch `epoch`." */
export interface TakeoverRequest {
  readonly type: 'TAKE_OVER';
  readonly epoch: number;
  /** For an instance that does not exist yet: how long it takes to start one. */
  readonly launchUs: Micros;
}

/** The user asks the control plane for another instance. */
export interface AddInstanceRequest {
  readonly type: 'ADD_INSTANCE';
  readonly az: Az;
}

/** The control plane starts an instance that does not exist yet. */
export interface LaunchInstanceMessage {
  readonly type: 'LAUNCH';
  readonly launchUs: Micros;
}

/** The region's monitoring reports which Availability Zones are down or partitioned. */
export interface ZoneStatusMessage {
  readonly type: 'ZONE_STATUS';
  readonly unavailable: readonly Az[];
}
