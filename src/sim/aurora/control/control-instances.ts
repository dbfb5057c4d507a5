import { type Effect, NO_EFFECTS, send } from '../../engine/effect.ts';
import type {
  AddInstanceRequest,
  LaunchInstanceMessage,
  ZoneStatusMessage,
} from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { nextReplicaId } from '../volume/topology.ts';
import { electFailoverTarget } from './control-failover.ts';
import type { ControlRule } from './control-state.ts';
import { type ControlPlaneState, recreationZoneOf } from './control-state.ts';
import { instanceLaunchTimeUs } from './failover/steps.ts';
import { withNewInstance } from './instance-specs.ts';

/** Creates a replica. If a failover is waiting for an instance, the new one becomes its target. */
export const onAddInstance: ControlRule<AddInstanceRequest> = (control, { message, atUs }) => {
  const { az, launchUs = instanceLaunchTimeUs(control) } = message;
  const instance = nextReplicaId(control.instances, az);
  if (instance === null || control.unavailableZones.includes(az)) {
    const reason = instance === null ? 'limit' : 'zone-down';
    return [control, [note({ type: 'instance-not-started', az, reason })]];
  }
  const order: LaunchInstanceMessage = { type: 'LAUNCH', launchUs };
  const next: ControlPlaneState = {
    ...withNewInstance(control, instance, atUs),
    launches: [...control.launches, { instance, readyUs: atUs + launchUs }],
  };
  const effects: Effect[] = [send(instance, order)];
  return next.failover?.isBlocked
    ? electFailoverTarget(next, next.failover, atUs, effects)
    : [next, effects];
};

/**
 * Records which Availability Zones are unavailable, and unblocks a failover that was waiting for
 * the writer's zone.
 */
export const onZoneStatus: ControlRule<ZoneStatusMessage> = (control, { message, atUs }) => {
  const next: ControlPlaneState = { ...control, unavailableZones: message.unavailable };
  const { failover, detection, instances, lastHeartbeatUs } = next;
  const isZoneLost = message.unavailable.includes(recreationZoneOf(next));
  if (!failover?.isBlocked || !detection.on || isZoneLost) return [next, NO_EFFECTS];
  // Go back to waiting for the old writer. It probably restarts with its zone, and will be ready
  // long before a new instance would be.
  return [
    {
      ...next,
      failover: { ...failover, phase: 'detecting', phaseSinceUs: atUs, isBlocked: false },
      lastHeartbeatUs: lastHeartbeatUs.with(instances.indexOf(failover.from), atUs),
    },
    NO_EFFECTS,
  ];
};
