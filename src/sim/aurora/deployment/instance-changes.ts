/** The operator's changes to the instances of a deployment. */

import {
  type ActorId,
  affectNetwork,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { designatedWriter } from '../control/control-endpoint.ts';
import type { ControlPlaneState, DeployedControl } from '../control/control-state.ts';
import { onVolumeReady } from '../control/control-volume.ts';
import { withoutDemotion } from '../control/demotion.ts';
import { startDueUs } from '../control/failover/candidates.ts';
import { instanceLaunchTimeUs } from '../control/failover/steps.ts';
import {
  specOf,
  unusedInstanceId,
  withDeployment,
  withNewInstance,
  withSpec,
} from '../control/instance-specs.ts';
import { electByTier, isCandidate, startPlannedFailover } from '../control/tier-election.ts';
import type {
  RemoveInstanceRequest,
  ReplicaRemovedMessage,
  SetTierRequest,
  TerminateMessage,
} from '../messages/messages-deployment.ts';
import type {
  AddInstanceRequest,
  LaunchInstanceMessage,
  VolumeReadyMessage,
} from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { DEFAULT_TIER } from '../settings/deployment.ts';
import { LOAD_GENERATOR_ID, MAX_REPLICAS } from '../volume/topology.ts';

/** Creates a replica. If a failover is waiting for an instance, the new one becomes its target. */
export function onAddDeployedInstance(
  control: DeployedControl,
  { message, atUs }: Delivery<AddInstanceRequest>,
): RuleResult<ControlPlaneState> {
  const { az, tier = DEFAULT_TIER, size = specOf(control, control.writer).size } = message;
  const isFull = control.instances.length > MAX_REPLICAS;
  const instance = isFull ? undefined : unusedInstanceId(control.deployment, 'R', az);
  if (instance === undefined || control.unavailableZones.includes(az)) {
    const reason = instance === undefined ? 'limit' : 'zone-down';
    return [control, [note({ type: 'instance-not-started', az, reason })]];
  }
  const launchUs = message.launchUs ?? instanceLaunchTimeUs(control);
  const order: LaunchInstanceMessage = { type: 'LAUNCH', launchUs, size };
  const next: DeployedControl = {
    ...withNewInstance(withSpec(control, instance, { az, tier, size }), instance, atUs),
    launches: [...control.launches, { instance, readyUs: atUs + launchUs }],
  };
  const effects = [send(instance, order)];
  return next.failover?.isBlocked
    ? electByTier(next, next.failover, atUs, effects)
    : [next, effects];
}

export function onSetTier(
  control: DeployedControl,
  { message: { target, tier } }: Delivery<SetTierRequest>,
): RuleResult<ControlPlaneState> {
  if (!control.instances.includes(target)) return [control, NO_EFFECTS];
  return [
    withSpec(control, target, { ...specOf(control, target), tier }),
    [note({ type: 'tier-set', instance: target, tier })],
  ];
}

/**
 * Deletes an instance. Deleting the writer promotes a replica first (AWS documentation: Deleting DB
 * instances). AWS also lets the last instance be deleted, but a simulated cluster always keeps one.
 */
export function onRemoveInstance(
  control: DeployedControl,
  request: Delivery<RemoveInstanceRequest>,
): RuleResult<ControlPlaneState> {
  const { target } = request.message;
  const { instances, writer, failover, claim, volumeEpoch, endpointEpoch } = control;
  if (!instances.includes(target)) return [control, NO_EFFECTS];
  const refuse = (
    reason: NoteOf<'instance-not-removed'>['reason'],
  ): RuleResult<ControlPlaneState> => [
    control,
    [note({ type: 'instance-not-removed', instance: target, reason })],
  ];
  const isFailingOver = failover !== null && failover.phase !== 'reconnecting';
  const isRecovering = claim?.instance === target && volumeEpoch !== endpointEpoch;
  if (isRecovering || (isFailingOver && [writer, failover.target].includes(target)))
    return refuse('failover');
  if (target !== writer) return deleteInstance(control, target, []);
  const hasReplica = instances.some(
    (id) =>
      id !== writer && startDueUs(control, id) === 0 && isCandidate(control, id, request.atUs),
  );
  if (!hasReplica) return refuse('no-replica');
  return startPlannedFailover(
    withDeployment(control, { leavingWriter: writer }),
    null,
    request.atUs,
  );
}

/**
 * Moves the cluster endpoint, then deletes a writer that was waiting to be replaced. If that writer
 * had to be promoted again, it stays.
 */
export function onDeployedVolumeReady(
  control: DeployedControl,
  ready: Delivery<VolumeReadyMessage>,
): RuleResult<ControlPlaneState> {
  const { deployment, endpointEpoch } = control;
  const { leavingWriter } = deployment;
  const [moved, effects] = onVolumeReady(control, ready);
  if (leavingWriter === null || moved.endpointEpoch === endpointEpoch) return [moved, effects];
  const next = { ...moved, deployment: { ...deployment, leavingWriter: null } };
  if (next.writer !== leavingWriter) return deleteInstance(next, leavingWriter, effects);
  return [
    next,
    [
      ...effects,
      note({ type: 'instance-not-removed', instance: leavingWriter, reason: 'no-replica' }),
    ],
  ];
}

function deleteInstance(
  control: DeployedControl,
  id: ActorId,
  effects: readonly Effect[],
): RuleResult<ControlPlaneState> {
  const { instances, lastHeartbeatUs, launches } = control;
  const index = instances.indexOf(id);
  const terminate: TerminateMessage = { type: 'TERMINATE', instance: id };
  const removed: ReplicaRemovedMessage = { type: 'REPLICA_REMOVED', instance: id };
  return [
    {
      ...withoutDemotion(control, id),
      instances: instances.toSpliced(index, 1),
      lastHeartbeatUs: lastHeartbeatUs.toSpliced(index, 1),
      launches: launches.filter(({ instance }) => instance !== id),
    },
    [
      ...effects,
      affectNetwork(terminate),
      send(designatedWriter(control), removed),
      send(LOAD_GENERATOR_ID, removed),
    ],
  ];
}
