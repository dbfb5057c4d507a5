/**
 * The control plane: one actor that stores the cluster's metadata and coordinates changes to it
 * (SIGMOD'17 §5). It is not on the read or write path.
 *
 * This file holds the state machine, and `control-state.ts` its state. The other files hold its
 * rules by topic: volume epochs (`control-volume.ts`), failover (`control-failover.ts` and
 * `failover-progress.ts`), volume growth (`control-growth.ts`), patching (`control-patch.ts`), and
 * segment replacement through membership changes (SIGMOD'18 §4.1; `control-membership.ts`,
 * `control-steps.ts` and `repair-state.ts`).
 */

import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import { type Delivery, disarm, NO_EFFECTS, type RuleResult } from '../../engine/effect.ts';
import type { Signal, SignalDelivery } from '../../engine/signal.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type {
  ExtendedZoneLossMessage,
  PatchRequest,
  PromoteRequest,
  ReplaceSegmentsRequest,
} from '../messages/messages.ts';
import type {
  GeometryRequest,
  GrowRequest,
  SegmentHostedMessage,
} from '../messages/messages-growth.ts';
import type {
  HostLostMessage,
  HostPatchedMessage,
  LostHostTimeoutMessage,
  MemberJoinedMessage,
  MemberRetiringMessage,
  MembershipRecordedMessage,
  RepairRoundMessage,
  SuspectRespondingMessage,
  SuspectSegmentMessage,
} from '../messages/messages-membership.ts';
import type {
  AddInstanceRequest,
  HealthyMessage,
  HeartbeatMessage,
  OpenVolumeRequest,
  RecordTruncationRequest,
  RegisterInstanceRequest,
  ResolveEndpointRequest,
  VolumeReadyMessage,
  ZoneStatusMessage,
} from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { CONTROL_PLANE_ID, INITIAL_WRITER_ID } from '../volume/topology.ts';
import { onRegisterInstance, onResolveEndpoint } from './control-endpoint.ts';
import {
  checkHeartbeats,
  completeFailover,
  onHeartbeat,
  onPromoteRequest,
  resumeFailoverTimers,
  retryTakeover,
} from './control-failover.ts';
import {
  onGeometryRequest,
  onGrowRequest,
  onSegmentHosted,
  resumeGrowthTimers,
  retryGrowth,
  startQueuedGroup,
} from './control-growth.ts';
import { onAddInstance, onZoneStatus } from './control-instances.ts';
import {
  onMemberJoined,
  onMemberRetiring,
  onSuspectResponding,
  resumeRepairRounds,
  runRepairRound,
} from './control-membership.ts';
import { onHostPatched, onPatchRequest, onPatchTimer } from './control-patch.ts';
import { onExtendedZoneLoss } from './control-quorum-change.ts';
import type { ControlPlaneState, ControlRule } from './control-state.ts';
import {
  onHostLost,
  onLostHostTimeout,
  onReplaceRequest,
  rearmLostHostTimers,
} from './control-suspects.ts';
import { onOpenVolume, onVolumeReady, recordTruncationRange } from './control-volume.ts';
import { preferLiveInstance, withInstanceChecks, withTargetOverride } from './failover-progress.ts';
import { onHealthCheckDue, onHealthCheckReply, withHealthChecks } from './health/control-health.ts';
import { onSegmentReport, onSegmentSuspected } from './health/node-checks.ts';
import { newRepairState } from './repair-state.ts';

export type ControlInput = Pick<Cluster, 'config' | 'replicas' | 'firstLsn'>;

export const newControlPlaneState = ({
  config,
  replicas,
  firstLsn,
}: ControlInput): ControlPlaneState => ({
  id: CONTROL_PLANE_ID,
  volumeEpoch: 1,
  geometryEpoch: 1,
  ranges: [],
  groupTails: [],
  claim: null,
  writer: INITIAL_WRITER_ID,
  endpointEpoch: 1,
  endpointSinceUs: 0,
  demotedEpoch: 0,
  instances: [INITIAL_WRITER_ID, ...replicas],
  lastHeartbeatUs: [0, ...replicas.map(() => 0)],
  failover: null,
  launches: [],
  unavailableZones: [],
  healthCheck: null,
  recoveryCheck: null,
  settings: { pagesPerGroup: config.pagesPerGroup, maxGroups: config.maxGroups, firstLsn },
  growth: null,
  growthQueue: { groups: 0, nextUs: 0 },
  lateMembers: [],
  detection: config.detection,
  repair: newRepairState(config),
});

const onControlDown = (control: ControlPlaneState): RuleResult<ControlPlaneState> => [
  { ...control, healthCheck: null, recoveryCheck: null },
  [disarm('*'), note({ type: 'control', state: 'down' })],
];

/**
 * Records a lost host while the control plane is down, since host monitoring runs independently.
 * The repair timer is armed on recovery.
 */
const recordLostHost: ControlRule<HostLostMessage> = (control, delivery) => [
  onHostLost(control, delivery)[0],
  NO_EFFECTS,
];

/**
 * Resumes all unfinished work after an outage. The control plane's state survives because it is
 * kept in a durable metadata service (SIGMOD'17 §5).
 */
export const onControlUp: ControlRule = (control, { atUs }) => {
  const [next, effects] = resumeFailoverTimers(control, atUs);
  const upNote = note({ type: 'control', state: 'up' });
  return [
    next,
    [
      upNote,
      ...effects,
      ...resumeGrowthTimers(next, atUs),
      ...resumeRepairRounds(next.repair),
      ...rearmLostHostTimers(next),
    ],
  ];
};

const checkInstancesAndStorage: ControlRule<Signal<'WATCH'>> = (control, tick) =>
  withHealthChecks(preferLiveInstance(checkHeartbeats(control, tick), tick.atUs));

const updateZonesAndCheckStorage: ControlRule<ZoneStatusMessage> = (control, status) =>
  withHealthChecks(onZoneStatus(control, status));

export type ControlEvent =
  | Delivery<AddInstanceRequest>
  | Delivery<ZoneStatusMessage>
  | SignalDelivery<'HEALTH_CHECK_DUE' | 'DESCRIBE_CLUSTER'>
  | Delivery<HealthyMessage>
  | Delivery<RegisterInstanceRequest>
  | Delivery<OpenVolumeRequest>
  | Delivery<RecordTruncationRequest>
  | Delivery<VolumeReadyMessage>
  | Delivery<ResolveEndpointRequest>
  | Delivery<HeartbeatMessage>
  | Delivery<PromoteRequest>
  | Delivery<GeometryRequest>
  | Delivery<SegmentHostedMessage>
  | Delivery<GrowRequest>
  | SignalDelivery<'GROW_NEXT' | 'GROW_AGAIN'>
  | Delivery<SuspectSegmentMessage>
  | Delivery<SuspectRespondingMessage>
  | Delivery<ReplaceSegmentsRequest>
  | Delivery<MemberJoinedMessage>
  | Delivery<MembershipRecordedMessage>
  | Delivery<MemberRetiringMessage>
  | Delivery<RepairRoundMessage>
  | Delivery<ExtendedZoneLossMessage>
  | Delivery<PatchRequest>
  | Delivery<HostPatchedMessage>
  | Delivery<HostLostMessage>
  | Delivery<LostHostTimeoutMessage>
  | SignalDelivery<
      'WATCH' | 'ASK_AGAIN' | 'RECONNECTED' | 'CONTROL_DOWN' | 'CONTROL_UP' | 'PATCH_NEXT'
    >;

/**
 * The control plane's state machine. While it is `unavailable`, the volume keeps serving reads and
 * writes but cannot be reconfigured.
 */
export const controlMachine = setup({
  types: {} as { context: ControlPlaneState; events: ControlEvent; input: ControlInput },
  actions: protocolActions,
}).createMachine({
  id: 'control plane',
  context: ({ input }) => newControlPlaneState(input),
  initial: 'available',
  states: {
    available: {
      on: {
        REGISTER: { actions: ruleAction(onRegisterInstance) },
        OPEN_VOLUME: { actions: ruleAction(onOpenVolume) },
        RECORD_RANGE: { actions: ruleAction(recordTruncationRange) },
        VOLUME_READY: { actions: ruleAction(onVolumeReady) },
        RESOLVE: { actions: ruleAction(onResolveEndpoint) },
        HEARTBEAT: { actions: ruleAction(withInstanceChecks(onHeartbeat)) },
        WATCH: { actions: ruleAction(checkInstancesAndStorage) },
        HEALTH_CHECK_DUE: { actions: ruleAction(onHealthCheckDue) },
        HEALTHY: { actions: ruleAction(onHealthCheckReply) },
        ZONE_STATUS: { actions: ruleAction(updateZonesAndCheckStorage) },
        ADD_INSTANCE: { actions: ruleAction(onAddInstance) },
        PROMOTE: { actions: ruleAction(withTargetOverride(onPromoteRequest)) },
        ASK_AGAIN: { actions: ruleAction(retryTakeover) },
        ASK_GEOMETRY: { actions: ruleAction(onGeometryRequest) },
        HOSTED: { actions: ruleAction(onSegmentHosted) },
        GROW: { actions: ruleAction(onGrowRequest) },
        GROW_NEXT: { actions: ruleAction(startQueuedGroup) },
        GROW_AGAIN: { actions: ruleAction(retryGrowth) },
        RECONNECTED: { actions: ruleAction(completeFailover) },
        SUSPECT: { actions: ruleAction(onSegmentSuspected) },
        ANSWERS: { actions: ruleAction(onSuspectResponding) },
        REPLACE: { actions: ruleAction(onReplaceRequest) },
        JOINED: { actions: ruleAction(onMemberJoined) },
        RECORDED: { actions: ruleAction(onSegmentReport) },
        RETIRING: { actions: ruleAction(onMemberRetiring) },
        ROUND: { actions: ruleAction(runRepairRound) },
        EXTENDED_LOSS: { actions: ruleAction(onExtendedZoneLoss) },
        PATCH: { actions: ruleAction(onPatchRequest) },
        PATCHED: { actions: ruleAction(onHostPatched) },
        HOST_LOST: { actions: ruleAction(onHostLost) },
        HOST_MISSED: { actions: ruleAction(onLostHostTimeout) },
        PATCH_NEXT: { actions: ruleAction(onPatchTimer) },
        CONTROL_DOWN: { target: 'unavailable', actions: ruleAction(onControlDown) },
      },
    },
    unavailable: {
      on: {
        HOST_LOST: { actions: ruleAction(recordLostHost) },
        ZONE_STATUS: { actions: ruleAction(onZoneStatus) },
        CONTROL_UP: { target: 'available', actions: ruleAction(onControlUp) },
      },
    },
  },
});
