import type { Lsn, PageNo } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupId } from './record.ts';
import type { Az, HostId, SegmentId, Slot } from './topology.ts';

/**
 * The parts of `ClusterView` that describe repair, recovery, failover, volume growth, backup and
 * restore.
 */

/**
 * The LSNs in (`above`, `upTo`], which were permanently annulled when volume epoch `epoch` began.
 */
export interface TruncationRangeView {
  readonly epoch: number;
  readonly above: Lsn;
  readonly upTo: Lsn;
}

/** The phases of opening a volume for writing, in order (SIGMOD'18 §2.4). */
export type RecoveryPhase = 'claiming' | 'polling' | 'truncating' | 'completing' | 'opening';

/**
 * The progress of a recovering writer: its current phase and the responses from each protection
 * group.
 */
export interface RecoveryView {
  readonly phase: RecoveryPhase;
  readonly sinceUs: Micros;
  /** The volume epoch that the writer is opening. */
  readonly epoch: number;
  readonly groups: readonly {
    readonly id: GroupId;
    /** The segments that have responded in the current phase. */
    readonly answered: readonly SegmentId[];
    /** The minimum number of responses that can form a quorum. */
    readonly needed: number;
    readonly complete: boolean;
  }[];
  /**
   * True if recovery is stuck: a membership change turned the responses already received into a
   * quorum, but recovery checks for a quorum only when a new response arrives. Occurs only in
   * engine versions before 7.
   */
  readonly hangs: boolean;
  /** True if the control plane tries another instance when this one cannot reach healthy storage. */
  readonly timesOut?: boolean;
  /** The recovered VCL, or null until the segments' logs have been read. */
  readonly vcl: Lsn | null;
  readonly vdl: Lsn | null;
  readonly range: TruncationRangeView | null;
}

/** One of a protection group's six quorum slots, with its current segment and any replacement. */
export interface QuorumSlotView {
  readonly slot: Slot;
  /** The member letter: a to f for the initial segments, and g onward for later ones. */
  readonly member: string;
  readonly segment: SegmentId;
  /**
   * True if the slot does not count because its AZ was dropped from the quorum after a long outage,
   * leaving four slots.
   */
  readonly struck: boolean;
  readonly replacement: ReplacementView | null;
}

/**
 * A new segment that is taking over a slot. It counts toward the write quorum immediately, and
 * toward the read quorum once it is hydrated.
 */
export interface ReplacementView {
  readonly member: string;
  readonly segment: SegmentId;
  readonly host: HostId;
  /** The percentage (0–100) of the nominal 10 GB copied so far. */
  readonly percent: number;
  readonly hydrated: boolean;
  /** Present while the group's membership change waits for enough members to report their SCL. */
  readonly awaitsReports?: true;
  /** The estimated time at which copying will finish, or null if there is no estimate. */
  readonly doneAtUs: Micros | null;
  /** The peer segment that the data is being copied from. */
  readonly source: SegmentId | null;
}

/** The phases of a failover (SIGMOD'17 §5). Their durations are a protocol choice. */
export type FailoverPhase = 'detecting' | 'electing' | 'recovering' | 'reconnecting';

interface FailoverView {
  readonly phase: FailoverPhase;
  /** The writer that is being replaced. */
  readonly from: ActorId;
  /** The instance being promoted, or null until one is selected. */
  readonly target: ActorId | null;
  readonly sinceUs: Micros;
  readonly phaseSinceUs: Micros;
  /** True while there is no instance to promote and none can be created. */
  readonly isBlocked?: boolean;
  /**
   * While the target is being created, the instances that replace it as soon as one of them is
   * running. Absent at other times.
   */
  readonly preferred?: readonly ActorId[];
  /** A request to fail over to one of these is ignored. Null stands for a request without a target. */
  readonly ignored?: readonly (ActorId | null)[];
}

/** The control plane's state: suspected failures and operations in progress. */
export interface ControlPlaneView {
  readonly state: 'available' | 'unavailable';
  readonly chart: string;
  readonly failover: FailoverView | null;
  /** The hosts and instances that have been unresponsive for too long. */
  readonly suspects: readonly ActorId[];
  /** All instances, in the order in which a failover considers them. */
  readonly failoverOrder: readonly ActorId[];
  /** The zone in which a failover creates a writer if it has no instance to promote. */
  readonly recreationZone: Az;
  /** Instances that are still being created; absent if there are none. */
  readonly launching?: readonly ActorId[];
  /** The hosts that remain in a rolling patch, starting with the one being patched. */
  readonly patching: readonly HostId[];
  /**
   * The AZ that is dropped from the quorum after a long outage, or null. Writes then need 3 of 4
   * instead of 4 of 6.
   */
  readonly withoutZone: Az | null;
  /**
   * The protection group being added and the geometry epoch that will include it, or null if the
   * volume is not growing.
   */
  readonly growing: { readonly group: GroupId; readonly epoch: number } | null;
  readonly growthQueue: GrowthQueue;
  /** The number of groups in the volume's metadata. A writer that is down has not adopted the latest. */
  readonly groupCount: number;
}

/** The protection groups that the user has asked for, and whose creation has not begun. */
export interface GrowthQueue {
  readonly groups: number;
  /** When the turn of the user's latest group ends, so that the next one may begin. */
  readonly nextUs: Micros;
}

/** The instance that the cluster endpoint points to, and when the endpoint last changed. */
export interface EndpointView {
  readonly writer: ActorId;
  readonly sinceUs: Micros;
  /** True if the endpoint's target is not an open writer, so clients cannot be served. */
  readonly moving: boolean;
}

/** The state of the continuous backup in the object store (SIGMOD'17 §3.3, §5). */
export interface ObjectStoreView {
  /** The highest LSN to which the whole volume can be restored. */
  readonly backedUpTo: Lsn;
  /** The latest time to which the volume can be restored. */
  readonly restorableToUs: Micros;
  /** The backup lag in LSNs: the VDL minus `backedUpTo`. */
  readonly behind: number;
}

export interface RestoredVolumeView {
  readonly state: 'copying' | 'replaying' | 'open';
  readonly asOfUs: Micros;
  /** The consistency point at which the restored volume ends, or null until it is determined. */
  readonly vdl: Lsn | null;
  readonly percent: number;
}

export interface CorruptPageView {
  readonly page: PageNo;
  readonly state: 'unnoticed' | 'found' | 'repairing';
}
