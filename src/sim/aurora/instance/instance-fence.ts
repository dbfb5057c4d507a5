import { arm, type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type {
  ReadRefusedMessage,
  RedoStreamMessage,
  StaleEpochRefusal,
} from '../messages/messages.ts';
import type { EndpointMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { Replica } from '../replica/replica.ts';
import { abortReplicaTransactions, failRunningStatements } from '../replica/replica-sessions.ts';
import { requestStreamAttach } from '../replica/replica-stream.ts';
import { scheduleHeartbeat } from './heartbeat.ts';
import type { Instance } from './instance.ts';
import { clearVolatileState } from './instance-lifecycle.ts';

const NEW_WRITER_ERROR = 'This replica switched to a new writer. Run the statement again.';
const STREAM_GAP_ERROR =
  'The replica missed part of the writer’s redo stream. Run the statement again.';

/** Whatever can tell an instance that the volume is in a newer epoch than it knows. */
export type DeliveryWithEpoch =
  | Delivery<StaleEpochRefusal>
  | Delivery<ReadRefusedMessage>
  | Delivery<RedoStreamMessage>
  | Delivery<EndpointMessage>;

/** The volume epoch that a message is of. */
export const volumeEpochOf = ({ message }: DeliveryWithEpoch): number =>
  'epochs' in message ? message.epochs.volume : message.epoch;

/**
 * A writer learns that it was replaced (SIGMOD'18 §2.4): it has committed nothing since, so nothing has
 * to be taken back; it only stops. Later it starts over, as a reader.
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

/** The stream of a newer writer: this reader attaches to that one. */
export const attachToStreamSender = (
  replica: Replica,
  delivery: Delivery<RedoStreamMessage>,
): RuleResult<Replica> => attachToWriter(replica, delivery.from, delivery.message.epoch);

/** The endpoint leads to a newer writer. */
export const attachToEndpointWriter = (
  replica: Replica,
  { message }: Delivery<EndpointMessage>,
): RuleResult<Replica> => attachToWriter(replica, message.writer, message.epoch);

function attachToWriter(replica: Replica, writer: string, epoch: number): RuleResult<Replica> {
  const [abandoned, clientEffects] = abortReplicaTransactions(replica, NEW_WRITER_ERROR);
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

/** Part of the stream is lost, or storage has given up what is read here: the writer knows how to go on. */
export function interruptReadsAndReattach(replica: Replica): RuleResult<Replica> {
  const [next, clientEffects] = failRunningStatements(replica, STREAM_GAP_ERROR);
  const [attaching, attachEffects] = requestStreamAttach(next);
  return [attaching, [...clientEffects, ...attachEffects]];
}

/** The stream may begin before the writer's answer arrives: kept for then. */
export function bufferEarlyStream(
  replica: Replica,
  { message }: Delivery<RedoStreamMessage>,
): RuleResult<Replica> {
  return message.epoch < replica.epoch
    ? [replica, []]
    : [{ ...replica, outOfOrder: [...replica.outOfOrder, message] }, []];
}
