/** How an instance of a deployment is launched, restarted for promotion, demoted and deleted. */
import { type Delivery, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { sendHeartbeat } from '../instance/heartbeat.ts';
import type { Instance } from '../instance/instance.ts';
import {
  clearVolatileState,
  crashInstance,
  launchInstance,
  startBoot,
} from '../instance/instance-lifecycle.ts';
import { withSurvivingCache } from '../instance/surviving-cache.ts';
import type { ReplicaRemovedMessage } from '../messages/messages-deployment.ts';
import type { LaunchInstanceMessage, TakeoverRequest } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';
import { capacityOfSize } from '../settings/instance-size.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { onReadViewClosed } from '../writer/writer-wake.ts';

/** Gives an instance, or the input that creates one, the vCPUs of an instance class. */
export const withSize = <T extends { readonly settings: InstanceSettings }>(
  instance: T,
  size: string,
): T => ({
  ...instance,
  settings: { ...instance.settings, vcpus: capacityOfSize(size, instance.settings.engine).vcpus },
});

export function launchWithSize(
  instance: Instance,
  order: Delivery<TakeoverRequest | LaunchInstanceMessage>,
): RuleResult<Instance> {
  const { size } = order.message;
  return launchInstance(size === undefined ? instance : withSize(instance, size), order);
}

/**
 * Restarts the engine of a failover's target, which drops its connections but keeps its buffer cache
 * (AWS documentation: Survivable page cache). It then asks the control plane for its role, as after
 * any restart, so a target that has been replaced in the meantime becomes a reader again.
 */
export function restartForPromotion(
  replica: Instance,
  _: Delivery<TakeoverRequest>,
): RuleResult<Instance> {
  const { detection, deployment } = replica.settings;
  const [stopped, disconnects] = clearVolatileState(replica);
  // The restart resets the heartbeat timer, and a late heartbeat could make the target look dead.
  const heartbeat = detection.on ? sendHeartbeat(replica)[1] : [];
  const effects = [disarm('*'), ...disconnects, ...heartbeat];
  const restartUs = deployment?.promotionUs ?? 0;
  return withCause(
    'promotion',
    startBoot(withSurvivingCache(stopped, replica), restartUs, effects),
  );
}

/** Stops an instance. As in a crash, it loses its connections and its buffer cache. */
const stopFor =
  (cause: Cause) =>
  (instance: Instance, order: Delivery): RuleResult<Instance> =>
    withCause(
      cause,
      crashInstance(instance, { ...order, type: 'CRASH', message: { type: 'CRASH' } }),
    );

export const shutDownWriter = stopFor('demotion');
export const terminateInstance = stopFor('removal');

type Cause = NonNullable<NoteOf<'instance'>['cause']>;

/** Adds the reason to the note that reports a stop or a restart, so that it is not shown as a crash. */
const withCause = (
  cause: Cause,
  [instance, effects]: RuleResult<Instance>,
): RuleResult<Instance> => [
  instance,
  effects.map((effect) =>
    effect.kind === 'note' && effect.note.type === 'instance'
      ? note({ ...(effect.note as NoteOf<'instance'>), cause })
      : effect,
  ),
];

/**
 * Stands in for the connection error that a deleted replica's address returns (protocol choice).
 * The control plane announces a deletion only once, so a writer that was partitioned or recovering
 * at that time would otherwise list the replica forever.
 */
export function refuseStream(instance: Instance, { from }: Delivery): RuleResult<Instance> {
  const removed: ReplicaRemovedMessage = { type: 'REPLICA_REMOVED', instance: instance.id };
  const refuses = engineHasRule(instance.settings.engine, 'deleted replicas refuse the stream');
  return [instance, refuses ? [send(from, removed)] : []];
}

/** Stops streaming to a deleted replica, and releases the read point that it held. */
export function dropReplicaLink(
  writer: Writer,
  { message }: Delivery<ReplicaRemovedMessage>,
): RuleResult<Writer> {
  const next = cloneWriter(writer);
  next.replicas = writer.replicas.filter(({ id }) => id !== message.instance);
  const effects: Effect[] = [];
  onReadViewClosed(next, effects);
  return [next, effects];
}
