import { arm, type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { ReadRefused, Refused, Stream } from '../messages/messages.ts';
import type { Endpoint } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { Replica } from '../replica/replica.ts';
import { abandonReads, interruptReads } from '../replica/replica-sessions.ts';
import { requestStreamAttach } from '../replica/replica-stream.ts';
import { heartbeatSoon } from './heartbeat.ts';
import type { Instance } from './instance.ts';
import { emptied } from './instance-life.ts';

const REPLACED = 'This replica switched to a new writer. Run the statement again.';
const OUT_OF_STREAM =
  'The replica missed part of the writer’s redo stream. Run the statement again.';

/** Whatever can tell an instance that the volume is in a newer epoch than it knows. */
export type News =
  | Delivery<Refused>
  | Delivery<ReadRefused>
  | Delivery<Stream>
  | Delivery<Endpoint>;

/** The volume epoch that a message is of. */
export const epochIn = ({ message }: News): number =>
  'epochs' in message ? message.epochs.volume : message.epoch;

/**
 * A writer learns that it was replaced (SIGMOD'18 §2.4): it has committed nothing since, so nothing has
 * to be taken back; it only stops. Later it starts over, as a reader.
 */
export function fence(instance: Instance, news: News): RuleResult<Instance> {
  const { id, epoch, settings } = instance;
  const [next, clientEffects] = emptied(instance);
  const effects: Effect[] = [
    disarm('*'),
    note({ type: 'fenced', instance: id, epoch, known: epochIn(news) }),
    ...clientEffects,
    ...heartbeatSoon(next),
    arm('start over', settings.detection.heartbeatUs, signal('START_OVER')),
  ];
  return [next, effects];
}

/** The stream of a newer writer: this reader attaches to that one. */
export const followStream = (replica: Replica, delivery: Delivery<Stream>): RuleResult<Replica> =>
  attachTo(replica, delivery.from, delivery.message.epoch);

/** The endpoint leads to a newer writer. */
export const followEndpoint = (
  replica: Replica,
  { message }: Delivery<Endpoint>,
): RuleResult<Replica> => attachTo(replica, message.writer, message.epoch);

function attachTo(replica: Replica, writer: string, epoch: number): RuleResult<Replica> {
  const [abandoned, clientEffects] = abandonReads(replica, REPLACED);
  const [next, attachEffects] = requestStreamAttach({ ...abandoned, writer, epoch, early: [] });
  const effects: Effect[] = [
    disarm('*'),
    ...heartbeatSoon(next),
    ...clientEffects,
    ...attachEffects,
  ];
  return [{ ...next, feedbackDue: false }, effects];
}

/** Part of the stream is lost, or storage has given up what is read here: the writer knows how to go on. */
export function fallOut(replica: Replica): RuleResult<Replica> {
  const [next, clientEffects] = interruptReads(replica, OUT_OF_STREAM);
  const [attaching, attachEffects] = requestStreamAttach(next);
  return [attaching, [...clientEffects, ...attachEffects]];
}

/** The stream may begin before the writer's answer arrives: kept for then. */
export function keepEarly(replica: Replica, { message }: Delivery<Stream>): RuleResult<Replica> {
  return message.epoch < replica.epoch
    ? [replica, []]
    : [{ ...replica, early: [...replica.early, message] }, []];
}
