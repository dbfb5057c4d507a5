import { arm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Heartbeat } from '../messages/recovery-messages.ts';
import { CONTROL } from '../volume/topology.ts';
import type { Instance } from './instance.ts';

/** Sets the next heartbeat, where anybody listens for one. */
export const heartbeatSoon = ({ settings }: Instance): readonly Effect[] =>
  settings.detection.on
    ? [arm('heartbeat', settings.detection.heartbeatUs, signal('HEARTBEAT_DUE'))]
    : [];

/** Tells the control plane that this instance lives, and what it takes itself for (SIGMOD'17 §5). */
export function beat(instance: Instance): RuleResult<Instance> {
  const { id, role, epoch } = instance;
  const message: Heartbeat = { type: 'HEARTBEAT', instance: id, role, epoch };
  return [instance, [send(CONTROL, message), ...heartbeatSoon(instance)]];
}
