import { EMPTY } from './containers/arrays.ts';
import type { Micros } from './time.ts';

/** The ID of an actor, stable for the whole run. Examples: `W`, `R1`, `B2`, `0/c`, `app1`. */
export type ActorId = string;

/**
 * A message between actors. Its `type` is the event type that the receiver's state machine handles.
 */
export interface Message {
  readonly type: string;
}

/**
 * A structured log entry emitted by a rule. Captions, visualizations, traces and invariant checks
 * are all built from notes.
 */
export interface Note {
  readonly type: string;
}

/**
 * A message or timer as delivered to an actor's state machine. It includes the sender and the
 * arrival time, so rules need no clock. The kernel passes its queue entry directly, without
 * copying.
 */
export interface Delivery<M extends Message = Message> {
  readonly type: M['type'];
  readonly message: M;
  readonly from: ActorId;
  /** The arrival time. */
  readonly atUs: Micros;
  /** The time at which the message was sent or the timer was armed. */
  readonly sentUs: Micros;
  /**
   * A uniform 32-bit random value for rules that make a random choice. It is derived
   * deterministically from the identity of this message or timer.
   */
  readonly random: number;
}

/**
 * The duration of a timer, in one of three forms:
 * - an integer number of microseconds
 * - a sample from a named latency table, multiplied by `permille`/1000, plus `extraUs`
 * - a uniform sample from `fromUs` (inclusive) to `toUs` (exclusive)
 */
export type TimerDelay =
  | Micros
  | { readonly table: string; readonly permille?: number; readonly extraUs?: Micros }
  | { readonly fromUs: Micros; readonly toUs: Micros };

/** A side effect requested by a rule. Effects are plain data, and only the kernel executes them. */
export type Effect =
  | { readonly kind: 'send'; readonly to: ActorId; readonly message: Message }
  | {
      readonly kind: 'arm';
      readonly timer: string;
      readonly delay: TimerDelay;
      readonly message: Message;
    }
  | { readonly kind: 'disarm'; readonly timer: string }
  | { readonly kind: 'affect'; readonly message: Message }
  | { readonly kind: 'note'; readonly note: Note };

/** The result of a rule: the actor's next context and the effects to execute. */
export type RuleResult<C> = readonly [context: C, effects: readonly Effect[]];

/**
 * A protocol rule: a pure function that handles one message or timer. The actor's state machine
 * decides when it is called.
 */
export type Rule<C, D> = (context: C, delivery: D) => RuleResult<C>;

export const NO_EFFECTS: readonly Effect[] = EMPTY;

/**
 * Returns an effect that sends a message. The network model decides its delay and whether it is
 * lost.
 */
export const send = (to: ActorId, message: Message): Effect => ({ kind: 'send', to, message });

/**
 * Returns an effect that starts a named timer, replacing any running timer of that name. When the
 * timer fires, the actor receives `message`.
 */
export const arm = (timer: string, delay: TimerDelay, message: Message): Effect => ({
  kind: 'arm',
  timer,
  delay,
  message,
});

/** Returns an effect that changes the state of the network model immediately. */
export const affectNetwork = (message: Message): Effect => ({ kind: 'affect', message });

/**
 * Returns an effect that cancels the named timer, or all of the actor's timers if the name is `*`.
 */
export const disarm = (timer: string): Effect => ({ kind: 'disarm', timer });
