import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { HeartbeatMessage } from '../messages/recovery-messages.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import { findFallenBehind } from '../writer/stream-resume.ts';
import type { Writer } from '../writer/writer.ts';
import type { Instance } from './instance.ts';

export const scheduleHeartbeat = ({ settings }: Instance): readonly Effect[] =>
  settings.detection.on
    ? [arm('heartbeat', settings.detection.heartbeatUs, signal('HEARTBEAT_DUE'))]
    : [];

/** Sends a heartbeat with the instance's role and epoch to the control plane (SIGMOD'17 §5). */
export const sendHeartbeat = (instance: Instance): RuleResult<Instance> => beat(instance, []);

/**
 * A replica cannot distinguish a broken stream from an idle or dead writer, so the open writer
 * reports the replicas that have fallen behind (protocol choice).
 */
export const sendOpenWriterHeartbeat = (writer: Writer, { atUs }: Delivery): RuleResult<Instance> =>
  beat(
    writer,
    engineHasRule(writer.settings.engine, 'a replica without redo restarts')
      ? findFallenBehind(writer, atUs)
      : [],
  );

function beat(
  instance: Instance,
  behind: NonNullable<HeartbeatMessage['behind']>,
): RuleResult<Instance> {
  const { id, role, epoch, boot } = instance;
  const follows = role === 'replica' ? instance.writer : null;
  const state = role === 'writer' ? instance.recovery : null;
  const recovery = state?.polls.length ? { boot, sinceUs: state.sinceUs } : null;
  const message: HeartbeatMessage = {
    type: 'HEARTBEAT',
    instance: id,
    role,
    epoch,
    follows,
    recovery,
    ...(behind.length > 0 && { behind }),
  };
  return [instance, [send(CONTROL_PLANE_ID, message), ...scheduleHeartbeat(instance)]];
}
