import type { Lsn } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { Az, SegmentId } from '../volume/topology.ts';

/**
 * Sent by an instance at startup to ask the control plane for its role. `boot` is the number of
 * times that the instance has started.
 */
export interface RegisterInstanceRequest {
  readonly type: 'REGISTER';
  readonly instance: ActorId;
  readonly boot: number;
  /** How long the instance has been starting without interruption. Older engines omit it. */
  readonly startingUs?: Micros;
}
/**
 * The response to a `RegisterInstanceRequest`. It gives the current volume epoch and names the
 * instance that is, or is about to become, the writer.
 */
export interface RoleAssignmentMessage {
  readonly type: 'ROLE';
  readonly boot: number;
  readonly writer: ActorId;
  readonly epoch: number;
  /** Set for a failover's target that has yet to restart as the writer. */
  readonly mustRestart?: true;
}

/**
 * Asks the control plane to open the volume for writing in the epoch after `expected`. This is a
 * compare-and-set on the volume epoch.
 */
export interface OpenVolumeRequest {
  readonly type: 'OPEN_VOLUME';
  readonly instance: ActorId;
  readonly boot: number;
  readonly expected: number;
}
/** Grants the new volume epoch to the requesting instance and describes the volume's layout. */
export interface VolumeOpenedMessage {
  readonly type: 'VOLUME_OPENED';
  readonly boot: number;
  readonly epoch: number;
  readonly geometry: number;
  readonly memberships: readonly Membership[];
  readonly ranges: readonly TruncationRange[];
  /** All instances in the cluster. */
  readonly instances: readonly ActorId[];
}
/**
 * Rejects a request to open the volume because another instance is, or is about to become, the
 * writer.
 */
export interface VolumeRefusedMessage {
  readonly type: 'VOLUME_REFUSED';
  readonly boot: number;
}

/**
 * Reads a segment's state during recovery. The segment also adopts the new epoch and rejects older
 * epochs from then on (SIGMOD'18 §2.4).
 */
export interface RecoveryReadRequest {
  readonly type: 'RECOVERY_READ';
  readonly group: GroupId;
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
  /**
   * If the recovering instance has a buffer cache, the LSN up to which that cache is current. The
   * segment then also returns the durable records above this LSN. Null if there is no such cache.
   */
  readonly above: Lsn | null;
}
export interface RecoveryReadResponse {
  readonly type: 'RECOVERY_STATE';
  readonly segment: SegmentId;
  readonly group: GroupId;
  readonly epochs: Epochs;
  readonly scl: Lsn;
  /** The latest VDL that the segment received from the writer. */
  readonly hint: Lsn;
  /** The LSN of the group's last record before `records`. */
  readonly tail: Lsn;
  readonly records: readonly LogRecord[];
}

/**
 * Asks the control plane to record a recovery's truncation range. This must happen before any
 * segment truncates.
 */
export interface RecordTruncationRequest {
  readonly type: 'RECORD_RANGE';
  readonly instance: ActorId;
  readonly boot: number;
  readonly range: TruncationRange;
  /** The last LSN of each protection group after truncation, indexed by group ID. */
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

/** Sent by the new writer to the control plane once it has opened the volume in `epoch`. */
export interface VolumeReadyMessage {
  readonly type: 'VOLUME_READY';
  readonly instance: ActorId;
  readonly epoch: number;
}
/** Asks the control plane which instance is the writer. */
export interface ResolveEndpointRequest {
  readonly type: 'RESOLVE';
}
/** Announces the writer that the cluster endpoint points to. */
export interface EndpointMessage {
  readonly type: 'ENDPOINT';
  readonly writer: ActorId;
  readonly epoch: number;
}
/** Sent periodically by every instance to show the control plane that it is alive. */
export interface HeartbeatMessage {
  readonly type: 'HEARTBEAT';
  readonly instance: ActorId;
  readonly role: 'writer' | 'replica';
  readonly epoch: number;
  /** The writer that a replica follows or is attaching to. Null for a writer. */
  readonly follows: ActorId | null;
  /** Set from the instance's successful claim of the volume until it has opened it. */
  readonly recovery: { readonly boot: number; readonly sinceUs: Micros } | null;
  /** The replicas that have left the writer's redo unacknowledged for over `replicaBehindUs`. */
  readonly behind?: readonly { readonly id: ActorId; readonly lagUs: Micros }[];
}
/** A storage node's reply to a health check, with the segments that it stores. */
export interface HealthyMessage {
  readonly type: 'HEALTHY';
  readonly segments: readonly SegmentId[];
}
/**
 * Instructs an instance to become the writer. `epoch` is the current volume epoch, which the
 * instance then raises.
 */
export interface TakeoverRequest {
  readonly type: 'TAKE_OVER';
  readonly epoch: number;
  /** The time needed to launch the instance, if it does not exist yet. */
  readonly launchUs: Micros;
  /** The instance class, if the scenario has a deployment. */
  readonly size?: string;
}

/** Sent by the user to ask the control plane for an additional instance. */
export interface AddInstanceRequest {
  readonly type: 'ADD_INSTANCE';
  readonly az: Az;
  readonly tier?: number;
  readonly size?: string;
  readonly launchUs?: Micros;
}

/** Sent by the control plane to launch a new instance. */
export interface LaunchInstanceMessage {
  readonly type: 'LAUNCH';
  readonly launchUs: Micros;
  /** The instance class, if the scenario has a deployment. */
  readonly size?: string;
}

/** Sent by the region's monitoring to report which Availability Zones are down or partitioned. */
export interface ZoneStatusMessage {
  readonly type: 'ZONE_STATUS';
  readonly unavailable: readonly Az[];
}
