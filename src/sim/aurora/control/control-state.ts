import type { Lsn } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ClusterConfig, FailureDetectionConfig } from '../settings/config.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { TruncationRange } from '../volume/epochs.ts';
import type { Membership } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import { type Az, type HostId, type SegmentId, zoneOfInstance } from '../volume/topology.ts';
import type { RepairState } from './repair-state.ts';

/** What the control plane has to know to let the volume grow. */
export interface GrowthSettings extends Pick<ClusterConfig, 'pagesPerGroup' | 'maxGroups'> {
  /** Every group begins complete to the LSN that the volume began at. */
  readonly firstLsn: Lsn;
}

/** A group that is being founded. Part of the metadata, like everything the control plane knows. */
export interface VolumeGrowthState {
  readonly group: GroupId;
  readonly membership: Membership;
  /** Segments that have said they are there. */
  readonly hosted: readonly SegmentId[];
  /** Hosts that were asked and have not answered. */
  readonly tried: readonly HostId[];
  /** Who waits for it; null when somebody asked by hand. */
  readonly requestedBy: ActorId | null;
}

/** A writer being replaced. What is published are the totals; the phases are a protocol choice. */
export interface FailoverState {
  readonly phase: 'detecting' | 'electing' | 'recovering' | 'reconnecting';
  readonly from: ActorId;
  /** Whoever is to take over; null while that is open. */
  readonly target: ActorId | null;
  /** Those that were asked to and did not. */
  readonly tried: readonly ActorId[];
  /** How often the target was asked. */
  readonly attempts: number;
  /** Until when the target cannot be expected to live: it is only being started. */
  readonly bootDeadlineUs: Micros;
  /** Whether the target has claimed the volume. */
  readonly claimed: boolean;
  /** No instance is alive, and none can be created until a zone returns or the user adds one. */
  readonly isBlocked: boolean;
  readonly sinceUs: Micros;
  readonly phaseSinceUs: Micros;
}

/**
 * The control plane: metadata service, health monitor and repair in one actor (SIGMOD'17 §5: DynamoDB
 * holds the configuration, Host Manager watches instances, workflows repair segments).
 */
export interface ControlPlaneState {
  readonly id: ActorId;
  /** Raised by compare-and-set each time the volume is opened for writing (SIGMOD'18 §2.4). */
  readonly volumeEpoch: number;
  readonly geometryEpoch: number;
  /** What recoveries annulled, oldest first. */
  readonly ranges: readonly TruncationRange[];
  /** Where each group ended, by its number, when each of these was recorded. */
  readonly groupTails: readonly (readonly Lsn[])[];
  /** Who got the present epoch: it may ask again. */
  readonly claim: {
    readonly instance: ActorId;
    readonly boot: number;
    readonly expected: number;
  } | null;
  /** Whoever the cluster endpoint points to, since when, and the epoch that one opened. */
  readonly writer: ActorId;
  readonly endpointEpoch: number;
  readonly endpointSinceUs: Micros;
  /** Every instance, and when it was last heard of. */
  readonly instances: readonly ActorId[];
  readonly lastHeartbeatUs: readonly Micros[];
  readonly failover: FailoverState | null;
  /** Instances that the user added and that have not registered yet. */
  readonly launches: readonly { readonly instance: ActorId; readonly readyUs: Micros }[];
  /** Zones that are down or partitioned. Engines before 7 never report any. */
  readonly unavailableZones: readonly Az[];
  /** The running health check: storage nodes that have not replied, and how often they were asked. */
  readonly healthCheck: { readonly silent: readonly HostId[]; readonly attempt: number } | null;
  readonly settings: GrowthSettings;
  /** The group that is being founded. */
  readonly growth: VolumeGrowthState | null;
  /** Members of founded groups whose nodes have not created them yet. */
  readonly lateMembers: readonly SegmentId[];
  readonly detection: FailureDetectionConfig;
  /** Who keeps what, and what is being changed about that. */
  readonly repair: RepairState;
}

/** True unless the instance's Availability Zone is down or partitioned. */
export const isZoneAvailableFor = (
  { unavailableZones }: ControlPlaneState,
  instance: ActorId,
): boolean => !unavailableZones.includes(zoneOfInstance(instance));

export const canCreateGroupOnQuorum = ({ repair }: ControlPlaneState): boolean =>
  engineHasRule(repair.settings.engine, 'a write quorum founds a group');
