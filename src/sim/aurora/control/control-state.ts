import type { Lsn } from '../../database/ids.ts';
import type { ActorId, Delivery, Message, Rule } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ClusterConfig, FailureDetectionConfig } from '../settings/config.ts';
import type { DeploymentConfig, InstanceSpec } from '../settings/deployment.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { GrowthQueue } from '../volume/control-views.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import {
  type Az,
  type HostId,
  type InstancePlacement,
  recreatesInOwnZone,
  type SegmentId,
  zoneOfInstance,
} from '../volume/topology.ts';
import type { RepairState } from './repair-state.ts';

interface GrowthSettings extends Pick<ClusterConfig, 'pagesPerGroup' | 'maxGroups'> {
  /** The volume's initial LSN, which is also the initial SCL of every new group. */
  readonly firstLsn: Lsn;
}

/**
 * A protection group that is being created. Like all control plane state, it is durable metadata.
 */
export interface VolumeGrowthState {
  readonly group: GroupId;
  readonly membership: Membership;
  /** The segments whose hosts have confirmed creating them. */
  readonly hosted: readonly SegmentId[];
  /** The hosts that did not respond to a creation request. */
  readonly tried: readonly HostId[];
  /** The instance that is waiting for the group, or null if the user requested it. */
  readonly requestedBy: ActorId | null;
}

/**
 * A failover in progress. AWS publishes only total failover times, so the phases are a protocol
 * choice.
 */
export interface FailoverState {
  readonly phase: 'detecting' | 'electing' | 'recovering' | 'reconnecting';
  readonly from: ActorId;
  /** The instance chosen to become the writer, or null if none has been chosen yet. */
  readonly target: ActorId | null;
  /** Earlier targets that failed to take over. */
  readonly tried: readonly ActorId[];
  /** The last instance that this failover has created, if any. */
  readonly created: ActorId | null;
  /** The number of takeover requests sent to the current target. */
  readonly attempts: number;
  /**
   * Until this time the target may still be booting, so its silence is not treated as a failure.
   */
  readonly bootDeadlineUs: Micros;
  /** True once the target has claimed the volume. */
  readonly claimed: boolean;
  /**
   * True if no instance is alive, and none can be created until a zone recovers or the user adds
   * one.
   */
  readonly isBlocked: boolean;
  readonly sinceUs: Micros;
  readonly phaseSinceUs: Micros;
}

/** The control plane's record of a deployment. Its rules are in `../deployment`. */
export interface DeploymentState extends DeploymentConfig {
  /** The run's seed, which breaks ties in the failover order. */
  readonly seed: number;
  /** Every instance that has ever existed, including removed ones, whose IDs are not reused. */
  readonly specs: Readonly<Record<ActorId, InstanceSpec>>;
  /** Former writers that have not restarted as readers yet, and when each is due to. */
  readonly demotions: readonly { readonly instance: ActorId; readonly readyUs: Micros }[];
  /** The writer that is to be deleted once another instance has replaced it, or null. */
  readonly leavingWriter: ActorId | null;
}

/**
 * The state of the control plane, which combines the metadata service, health monitoring and repair
 * in one actor. In Aurora, DynamoDB holds the configuration, the Host Manager monitors instances,
 * and workflows repair segments (SIGMOD'17 §5).
 */
export interface ControlPlaneState {
  readonly id: ActorId;
  /** Incremented by compare-and-set each time the volume is opened for writing (SIGMOD'18 §2.4). */
  readonly volumeEpoch: number;
  readonly geometryEpoch: number;
  /** The LSN ranges annulled by past recoveries, oldest first. */
  readonly ranges: readonly TruncationRange[];
  /**
   * For each entry in `ranges`, the last LSN of each protection group at that recovery, indexed by
   * group.
   */
  readonly groupTails: readonly (readonly Lsn[])[];
  /**
   * The request that claimed the current volume epoch. It is kept so that a retry gets the same
   * response.
   */
  readonly claim: {
    readonly instance: ActorId;
    readonly boot: number;
    readonly expected: number;
  } | null;
  /**
   * The instance that the cluster endpoint points to. `endpointEpoch` is the volume epoch that it
   * opened.
   */
  readonly writer: ActorId;
  readonly endpointEpoch: number;
  readonly endpointSinceUs: Micros;
  /** The `endpointEpoch` of the last writer that was shut down or restarted as a replica. */
  readonly demotedEpoch: number;
  /** All instances. `lastHeartbeatUs` is a parallel array. */
  readonly instances: readonly ActorId[];
  readonly lastHeartbeatUs: readonly Micros[];
  readonly failover: FailoverState | null;
  /** Instances that are being created and have not registered yet. */
  readonly launches: readonly { readonly instance: ActorId; readonly readyUs: Micros }[];
  /** Zones that are down or partitioned. Always empty before engine version 7. */
  readonly unavailableZones: readonly Az[];
  /**
   * The health check in progress: the storage nodes that have not replied, and the attempt number.
   */
  readonly healthCheck: {
    readonly silent: readonly HostId[];
    readonly attempt: number;
    /** True once a check of all nodes has been evaluated, until the next one begins. */
    readonly isCounted?: boolean;
  } | null;
  /** While a recovery is slow, the segments that were available at `sinceUs`. */
  readonly recoveryCheck: {
    readonly sinceUs: Micros;
    readonly available: readonly SegmentId[];
  } | null;
  readonly settings: GrowthSettings;
  /** The protection group being created, or null if there is none. */
  readonly growth: VolumeGrowthState | null;
  readonly growthQueue: GrowthQueue;
  /** Members of committed groups that their hosts have not created yet. */
  readonly lateMembers: readonly SegmentId[];
  readonly detection: FailureDetectionConfig;
  /** The groups' memberships and any changes in progress. */
  readonly repair: RepairState;
  /** Present if the scenario has a deployment. */
  readonly deployment?: DeploymentState;
}

export type ControlRule<M extends Message = Message> = Rule<ControlPlaneState, Delivery<M>>;

export const placementOf = ({ repair, deployment }: ControlPlaneState): InstancePlacement => ({
  engine: repair.settings.engine,
  deployment,
});

/** True unless the instance's Availability Zone is down or partitioned. */
export const isZoneAvailableFor = (control: ControlPlaneState, instance: ActorId): boolean =>
  !control.unavailableZones.includes(zoneOfInstance(instance, placementOf(control)));

/** Returns the zone in which a failover creates a writer if it has no instance to promote. */
export function recreationZoneOf(control: ControlPlaneState): Az {
  const placement = placementOf(control);
  return recreatesInOwnZone(placement) ? zoneOfInstance(control.writer, placement) : 'A';
}

export const canCreateGroupOnQuorum = ({ repair }: ControlPlaneState): boolean =>
  engineHasRule(repair.settings.engine, 'a write quorum can create a group');

export interface DeployedControl extends ControlPlaneState {
  readonly deployment: DeploymentState;
}
