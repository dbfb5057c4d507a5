import { type ActorId, type Delivery, type RuleResult, send } from '../../engine/effect.ts';
import type { Endpoint, Register, Resolve, Role } from '../messages/recovery-messages.ts';
import { type Control, isZoneAvailableFor } from './control-state.ts';

/** Who is the writer, or is to become it. */
export const designated = ({ failover, writer }: Control): ActorId => failover?.target ?? writer;

/** Where the cluster endpoint leads. */
export const endpointOf = ({ writer, endpointEpoch }: Control): Endpoint => ({
  type: 'ENDPOINT',
  writer,
  epoch: endpointEpoch,
});

/** Where the cluster endpoint leads, for whoever asks. */
export const resolve = (control: Control, { from }: Delivery<Resolve>): RuleResult<Control> => [
  control,
  [send(from, endpointOf(control))],
];

/** An instance has started and asks which part it plays: the volume may have another writer by now. */
export function register(
  control: Control,
  { message, from }: Delivery<Register>,
): RuleResult<Control> {
  // Its launch order was in flight when the zone failed. It retries until the zone returns.
  if (!isZoneAvailableFor(control, from)) return [control, []];
  const launches = control.launches.filter(({ instance }) => instance !== from);
  const role: Role = {
    type: 'ROLE',
    boot: message.boot,
    writer: designated(control),
    epoch: control.volumeEpoch,
  };
  return [{ ...control, launches }, [send(from, role)]];
}
