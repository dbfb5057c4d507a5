import type { ActorId, Message } from './effect.ts';
import type { SystemTypes } from './model.ts';
import type { Micros } from './time.ts';

interface EnvelopeOf<M extends Message> {
  /** Order of scheduling: unique in the run, and the tie-break between equal times. */
  readonly order: number;
  readonly type: M['type'];
  readonly message: M;
  readonly from: ActorId;
  readonly to: ActorId;
  readonly sentUs: Micros;
  readonly atUs: Micros;
  readonly random: number;
  /** The timer's name; null for a message. */
  readonly timer: string | null;
  /** Why it will not arrive; null when it will. */
  readonly lost: string | null;
}

/**
 * A message or timer on its way to an actor; its type tells which of several kinds of message it carries. Doubles as
 * the `Delivery` its receiver's rule is given: XState hands actions only a context and an event, but a rule needs the
 * time and may need luck. So delivery makes no object.
 */
export type Envelope<M extends Message> = M extends Message ? EnvelopeOf<M> : never;

/** One event of a system, as it really happened: what arrived, what the rule reported, what it sent. */
export interface SimEvent<S extends SystemTypes> {
  /** Number of this event in the run, from 1. */
  readonly count: number;
  readonly timeUs: Micros;
  /** Number of this event within its microsecond, from 1: the position after it is (timeUs, n). */
  readonly n: number;
  readonly envelope: Envelope<S['message']>;
  /** False when the receiver's chart does not accept such an event in its present state. */
  readonly accepted: boolean;
  readonly notes: readonly S['note'][];
  /** Messages sent in consequence (timers are not listed). */
  readonly sent: readonly Envelope<S['message']>[];
}
