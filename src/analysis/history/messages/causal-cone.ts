import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { ActorLocalEvent, SentMessage } from './message.ts';

/** What could have affected something: of every actor its past up to an event, and messages that carried it. */
export interface CausalCone {
  /** Number of the last event of each actor that belongs to it. */
  readonly lastEvent: ReadonlyMap<ActorId, number>;
  /** When that was. */
  readonly lastEventUs: ReadonlyMap<ActorId, Micros>;
  /** Orders of the messages in it. */
  readonly messages: ReadonlySet<number>;
}

/**
 * The causal cone of an event of an actor: everything before it in the same place, and whatever senders of
 * messages received had done before they sent them.
 */
export function causalConeOfEvent(
  messages: readonly SentMessage[],
  { actor, n, atUs }: Pick<ActorLocalEvent, 'actor' | 'n' | 'atUs'>,
): CausalCone {
  const lastEvent = new Map<ActorId, number>([[actor, n]]);
  const lastEventUs = new Map<ActorId, Micros>([[actor, atUs]]);
  const included = new Set<number>();
  // Latest arrival first: whatever can still bring a place into the cone has been looked at by then.
  const arrived = messages
    .filter(({ arrivedN }) => arrivedN !== null && arrivedN <= n)
    .sort((a, b) => arrivalEventNumber(b) - arrivalEventNumber(a));
  for (const message of arrived) {
    if (arrivalEventNumber(message) > (lastEvent.get(message.to) ?? -1)) continue;
    included.add(message.order);
    lastEvent.set(message.from, Math.max(lastEvent.get(message.from) ?? -1, message.sentN));
    lastEventUs.set(message.from, Math.max(lastEventUs.get(message.from) ?? -1, message.sentUs));
  }
  return { lastEvent, lastEventUs, messages: included };
}

const arrivalEventNumber = ({ arrivedN }: SentMessage): number =>
  arrivedN ?? Number.POSITIVE_INFINITY;

/** The cone of a message: of its arrival, or of its sending when it did not arrive. */
export function causalConeOfMessage(
  messages: readonly SentMessage[],
  message: SentMessage,
): CausalCone {
  const { arrivedN, to, from, sentN, sentUs, dueUs, order } = message;
  const cone =
    arrivedN === null
      ? causalConeOfEvent(messages, { actor: from, n: sentN, atUs: sentUs })
      : causalConeOfEvent(messages, { actor: to, n: arrivedN, atUs: dueUs });
  return { ...cone, messages: new Set([...cone.messages, order]) };
}
