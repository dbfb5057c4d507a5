import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { ActorLocalEvent, SentMessage } from './message.ts';

/**
 * The causal past of an event: the earlier events and messages that could have affected it
 * (Lamport's happened-before relation).
 */
export interface CausalCone {
  /** For each actor in the cone, the sequence number of its last event that is part of the cone. */
  readonly lastEvent: ReadonlyMap<ActorId, number>;
  /** The time of each event in `lastEvent`. */
  readonly lastEventUs: ReadonlyMap<ActorId, Micros>;
  /** The `order` of each message in the cone. */
  readonly messages: ReadonlySet<number>;
}

/**
 * Returns the causal cone of an event: the actor's earlier events, the messages that it had
 * received, and recursively everything that their senders did before sending them.
 */
function causalConeOfEvent(
  messages: readonly SentMessage[],
  { actor, n, atUs }: Pick<ActorLocalEvent, 'actor' | 'n' | 'atUs'>,
): CausalCone {
  const lastEvent = new Map<ActorId, number>([[actor, n]]);
  const lastEventUs = new Map<ActorId, Micros>([[actor, atUs]]);
  const included = new Set<number>();
  // Process the latest arrivals first, so that one pass suffices. A message that adds its sender to
  // the cone is then processed before the messages that the sender had received earlier.
  const arrived = messages
    .filter(({ arrivedN }) => arrivedN !== null && arrivedN <= n)
    .sort((a, b) => (b.arrivedN ?? 0) - (a.arrivedN ?? 0));
  for (const message of arrived) {
    if ((message.arrivedN ?? 0) > (lastEvent.get(message.to) ?? -1)) continue;
    included.add(message.order);
    lastEvent.set(message.from, Math.max(lastEvent.get(message.from) ?? -1, message.sentN));
    lastEventUs.set(message.from, Math.max(lastEventUs.get(message.from) ?? -1, message.sentUs));
  }
  return { lastEvent, lastEventUs, messages: included };
}

/** A message's cone is that of its arrival, or of its sending if it has not arrived. */
export function causalConeOf(
  messages: readonly SentMessage[],
  mark: ActorLocalEvent | SentMessage,
) {
  if ('action' in mark) return causalConeOfEvent(messages, mark);
  const { arrivedN, to, from, sentN, sentUs, dueUs, order } = mark;
  const cone =
    arrivedN === null
      ? causalConeOfEvent(messages, { actor: from, n: sentN, atUs: sentUs })
      : causalConeOfEvent(messages, { actor: to, n: arrivedN, atUs: dueUs });
  return { ...cone, messages: new Set([...cone.messages, order]) };
}
