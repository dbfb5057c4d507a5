import { type ActorId, type Delivery, type RuleResult, send } from '../../engine/effect.ts';
import type {
  EndpointMessage,
  RegisterInstanceRequest,
  ResolveEndpointRequest,
  RoleAssignmentMessage,
} from '../messages/recovery-messages.ts';
import { type ControlPlaneState, isZoneAvailableFor } from './control-state.ts';

/** Who is the writer, or is to become it. */
export const designatedWriter = ({ failover, writer }: ControlPlaneState): ActorId =>
  failover?.target ?? writer;

/** Where the cluster endpoint leads. */
export const endpointMessageOf = ({
  writer,
  endpointEpoch,
}: ControlPlaneState): EndpointMessage => ({
  type: 'ENDPOINT',
  writer,
  epoch: endpointEpoch,
});

/** Where the cluster endpoint leads, for whoever asks. */
export const onResolveEndpoint = (
  control: ControlPlaneState,
  { from }: Delivery<ResolveEndpointRequest>,
): RuleResult<ControlPlaneState> => [control, [send(from, endpointMessageOf(control))]];

/** An instance has started and asks which part it plays: the volume may have another writer by now. */
export function onRegisterInstance(
  control: ControlPlaneState,
  { message, from }: Delivery<RegisterInstanceRequest>,
): RuleResult<ControlPlaneState> {
  // Its launch order was in flight when the zone failed. It retries until the zone returns.
  if (!isZoneAvailableFor(control, from)) return [control, []];
  const launches = control.launches.filter(({ instance }) => instance !== from);
  const role: RoleAssignmentMessage = {
    type: 'ROLE',
    boot: message.boot,
    writer: designatedWriter(control),
    epoch: control.volumeEpoch,
  };
  return [{ ...control, launches }, [send(from, role)]];
}
