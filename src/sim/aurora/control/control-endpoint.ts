import { type ActorId, type Delivery, send } from '../../engine/effect.ts';
import type {
  EndpointMessage,
  RegisterInstanceRequest,
  ResolveEndpointRequest,
  RoleAssignmentMessage,
} from '../messages/recovery-messages.ts';
import type { ControlRule } from './control-state.ts';
import { type ControlPlaneState, isZoneAvailableFor } from './control-state.ts';
import { isAwaitingCreation, prefersLiveInstances } from './failover/candidates.ts';
import { targetRestartUs, withoutTried } from './failover/steps.ts';

/** Returns the failover target if there is one, and otherwise the current writer. */
export const designatedWriter = ({ failover, writer }: ControlPlaneState): ActorId =>
  failover?.target ?? writer;

/** Builds the message that says which instance the cluster endpoint points to. */
export const endpointMessageOf = ({
  writer,
  endpointEpoch,
}: ControlPlaneState): EndpointMessage => ({
  type: 'ENDPOINT',
  writer,
  epoch: endpointEpoch,
});

/** Replies to a cluster endpoint lookup. */
export const onResolveEndpoint: ControlRule<ResolveEndpointRequest> = (control, { from }) => [
  control,
  [send(from, endpointMessageOf(control))],
];

/**
 * True for a failover's target that has not had a whole restart since it was chosen, because it was
 * killed, or was already starting for another reason (protocol choice).
 */
function lacksRestart(
  control: ControlPlaneState,
  { message: { instance, startingUs }, atUs }: Delivery<RegisterInstanceRequest>,
): boolean {
  const { failover } = control;
  if (failover?.target !== instance || failover.phase !== 'recovering' || failover.claimed)
    return false;
  return (
    startingUs !== undefined &&
    Math.min(startingUs, atUs - failover.phaseSinceUs) < targetRestartUs(control)
  );
}

/**
 * Replies to a starting instance with the current writer and volume epoch, since the writer may
 * have changed while the instance was down.
 */
export const onRegisterInstance: ControlRule<RegisterInstanceRequest> = (control, request) => {
  const { message, from } = request;
  // The instance's launch request was in flight when its zone failed. Ignore it: the instance
  // retries until the zone recovers.
  if (!isZoneAvailableFor(control, from)) return [control, []];
  const launches = control.launches.filter(({ instance }) => instance !== from);
  const mustRestart = lacksRestart(control, request);
  const role: RoleAssignmentMessage = {
    type: 'ROLE',
    boot: message.boot,
    writer: designatedWriter(control),
    epoch: control.volumeEpoch,
    ...(mustRestart && { mustRestart }),
  };
  const next = {
    ...(isAwaitingCreation(control) ? withoutTried(control, from) : control),
    launches,
  };
  if (from === control.writer && (control.deployment || prefersLiveInstances(control)))
    next.demotedEpoch = role.writer === from && !mustRestart ? 0 : control.endpointEpoch;
  // The target must not time out during the restart that begins only now.
  if (mustRestart && next.failover) next.failover = { ...next.failover, attempts: 0 };
  return [next, [send(from, role)]];
};
