/**
 * The control plane shuts down the old writer when a failover starts, and restarts it as a reader
 * `demotionUs` later. AWS documents that the old writer returns as a reader; the timing is a protocol
 * choice. Safety does not depend on either message, because the volume epoch fences the old writer.
 */
import {
  type ActorId,
  arm,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type SignalDelivery, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { RegisterInstanceRequest } from '../messages/recovery-messages.ts';
import { onRegisterInstance } from './control-endpoint.ts';
import {
  type ControlPlaneState,
  type DeployedControl,
  isZoneAvailableFor,
} from './control-state.ts';
import { isWriterDemoted } from './failover/candidates.ts';
import { TAKEOVER_RETRY_US } from './failover/steps.ts';
import { withDeployment } from './instance-specs.ts';

export const withoutDemotion = (control: DeployedControl, id: ActorId): DeployedControl =>
  withDeployment(control, {
    demotions: control.deployment.demotions.filter(({ instance }) => instance !== id),
  });

/** Arms the timer for the next restart. An overdue restart is retried until its instance registers. */
export function armDemotionTimer({ deployment }: DeployedControl, atUs: Micros): readonly Effect[] {
  const delaysUs = deployment.demotions.map(({ readyUs }) =>
    readyUs > atUs ? readyUs - atUs : TAKEOVER_RETRY_US,
  );
  return delaysUs.length === 0
    ? NO_EFFECTS
    : [arm('demotion', Math.min(...delaysUs), signal('DEMOTION_DUE'))];
}

export function demoteWriter(control: DeployedControl, atUs: Micros): RuleResult<DeployedControl> {
  if (isWriterDemoted(control)) return [control, NO_EFFECTS];
  const { writer, endpointEpoch, deployment } = control;
  const demotions = [
    ...deployment.demotions,
    { instance: writer, readyUs: atUs + deployment.demotionUs },
  ];
  const next = withDeployment({ ...control, demotedEpoch: endpointEpoch }, { demotions });
  return [next, [send(writer, signal('SHUT_DOWN')), ...armDemotionTimer(next, atUs)]];
}

/** Forgets the demotion of a writer that never received its shutdown and is going to stay. */
export const cancelDemotion = (control: DeployedControl): DeployedControl =>
  withDeployment(withoutDemotion({ ...control, demotedEpoch: 0 }, control.writer), {
    leavingWriter: null,
  });

/** Restarts the former writers that are due, except in a zone that is unavailable. */
export function onDemotionDue(
  control: DeployedControl,
  { atUs }: SignalDelivery<'DEMOTION_DUE'>,
): RuleResult<DeployedControl> {
  const restarts = control.deployment.demotions
    .filter(({ instance, readyUs }) => readyUs <= atUs && isZoneAvailableFor(control, instance))
    .map(({ instance }) => send(instance, signal('REJOIN')));
  return [control, [...restarts, ...armDemotionTimer(control, atUs)]];
}

/** Assigns a role to a starting instance, which completes its demotion. */
export function onDeployedRegistration(
  control: DeployedControl,
  request: Delivery<RegisterInstanceRequest>,
): RuleResult<ControlPlaneState> {
  const { from } = request;
  if (!isZoneAvailableFor(control, from)) return [control, NO_EFFECTS];
  return onRegisterInstance(withoutDemotion(control, from), request);
}
