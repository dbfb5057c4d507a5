/** How an instance of a deployment is launched, demoted and deleted. */

import { type Effect, send } from '../../engine/effect.ts';
import { stopFor } from '../instance/failover-restarts.ts';
import type { InstanceRule } from '../instance/instance.ts';
import { launchInstance } from '../instance/instance-lifecycle.ts';
import type { ReplicaRemovedMessage } from '../messages/messages-deployment.ts';
import type { LaunchInstanceMessage, TakeoverRequest } from '../messages/recovery-messages.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';
import { capacityOfSize } from '../settings/instance-size.ts';
import type { WriterRule } from '../writer/writer.ts';
import { cloneWriter } from '../writer/writer.ts';
import { onReadViewClosed } from '../writer/writer-wake.ts';

/** Gives an instance, or the input that creates one, the vCPUs of an instance class. */
export const withSize = <T extends { readonly settings: InstanceSettings }>(
  instance: T,
  size: string,
): T => ({
  ...instance,
  settings: { ...instance.settings, vcpus: capacityOfSize(size, instance.settings.engine).vcpus },
});

export const launchWithSize: InstanceRule<TakeoverRequest | LaunchInstanceMessage> = (
  instance,
  order,
) => {
  const { size } = order.message;
  return launchInstance(size === undefined ? instance : withSize(instance, size), order);
};

export const shutDownWriter = stopFor('demotion');
export const terminateInstance = stopFor('removal');

/**
 * Stands in for the connection error that a deleted replica's address returns (protocol choice).
 * The control plane announces a deletion only once, so a writer that was partitioned or recovering
 * at that time would otherwise list the replica forever.
 */
export const refuseStream: InstanceRule = (instance, { from }) => {
  const removed: ReplicaRemovedMessage = { type: 'REPLICA_REMOVED', instance: instance.id };
  const refuses = engineHasRule(instance.settings.engine, 'deleted replicas refuse the stream');
  return [instance, refuses ? [send(from, removed)] : []];
};

/** Stops streaming to a deleted replica, and releases the read point that it held. */
export const dropReplicaLink: WriterRule<ReplicaRemovedMessage> = (writer, { message }) => {
  const next = cloneWriter(writer);
  next.replicas = writer.replicas.filter(({ id }) => id !== message.instance);
  const effects: Effect[] = [];
  onReadViewClosed(next, effects);
  return [next, effects];
};
