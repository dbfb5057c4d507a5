import { arm, type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type {
  ReadRefusedMessage,
  RedoStreamMessage,
  StaleEpochRefusal,
} from '../messages/messages.ts';
import type { EndpointMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { Replica, ReplicaRule } from '../replica/replica.ts';
import { abortReplicaTransactions, failRunningStatements } from '../replica/replica-abort.ts';
import { requestStreamAttach } from '../replica/replica-stream.ts';
import { scheduleHeartbeat } from './heartbeat.ts';
import type { Instance } from './instance.ts';
import { clearVolatileState } from './instance-lifecycle.ts';

const NEW_WRITER_ERROR = 'This replica switched to a new writer. Run the statement again.';
const STREAM_GAP_ERROR =
  'The replica missed part of the writer’s redo stream. Run the statement again.';

/** A message that can reveal a newer volume epoch to an instance. */
export type DeliveryWithEpoch =
  | Delivery<StaleEpochRefusal>
  | Delivery<ReadRefusedMessage>
  | Delivery<RedoStreamMessage>
  | Delivery<EndpointMessage>;

export const volumeEpochOf = ({ message }: DeliveryWithEpoch): number =>
  'epochs' in message ? message.epochs.volume : message.epoch;

/**
 * Stops a writer that has discovered that it was replaced (SIGMOD'18 §2.4). It cannot have
 * committed anything since the epoch changed, so there is nothing to undo. It later restarts as a
 * replica.
 */
export function fenceWriter(instance: Instance, delivery: DeliveryWithEpoch): RuleResult<Instance> {
  const { id, epoch, settings } = instance;
  const [next, clientEffects] = clearVolatileState(instance);
  const effects: Effect[] = [
    disarm('*'),
    note({ type: 'fenced', instance: id, epoch, known: volumeEpochOf(delivery) }),
    ...clientEffects,
    ...scheduleHeartbeat(next),
    arm('start over', settings.detection.heartbeatUs, signal('START_OVER')),
  ];
  return [next, effects];
}

export const attachToStreamSender: ReplicaRule<RedoStreamMessage> = (replica, delivery) =>
  attachToWriter(replica, delivery.from, delivery.message.epoch);

export const attachToEndpointWriter: ReplicaRule<EndpointMessage> = (replica, { message }) =>
  attachToWriter(replica, message.writer, message.epoch);

function attachToWriter(replica: Replica, writer: string, epoch: number): RuleResult<Replica> {
  const cause = writer === replica.writer ? 'writer-restart' : 'failover';
  const [abandoned, clientEffects] = abortReplicaTransactions(replica, NEW_WRITER_ERROR, cause);
  const [next, attachEffects] = requestStreamAttach({
    ...abandoned,
    writer,
    epoch,
    outOfOrder: [],
  });
  const effects: Effect[] = [
    disarm('*'),
    ...scheduleHeartbeat(next),
    ...clientEffects,
    ...attachEffects,
  ];
  return [{ ...next, feedbackArmed: false }, effects];
}

/**
 * Fails running reads and reattaches to the writer. Used when the redo stream has a gap, or when
 * storage has garbage collected the replica's read point.
 */
export function interruptReadsAndReattach(replica: Replica): RuleResult<Replica> {
  const [next, clientEffects] = failRunningStatements(replica, STREAM_GAP_ERROR);
  const [attaching, attachEffects] = requestStreamAttach(next);
  return [attaching, [...clientEffects, ...attachEffects]];
}

/**
 * Buffers stream messages that arrive before the writer's attach response. Drops those from an
 * older epoch.
 */
export const bufferEarlyStream: ReplicaRule<RedoStreamMessage> = (replica, { message }) =>
  message.epoch < replica.epoch
    ? [replica, []]
    : [{ ...replica, outOfOrder: [...replica.outOfOrder, message] }, []];
