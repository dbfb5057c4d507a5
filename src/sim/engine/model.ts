import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate';
import type { ActorId, Message, Note } from './effect.ts';
import type { RunLimits } from './run-limit.ts';
import type { Envelope, SimEvent } from './sim-event.ts';
import type { Micros, Position } from './time.ts';

export interface ActorSpec {
  readonly machine: AnyStateMachine;
  readonly input: unknown;
}

/**
 * A message about to be sent, with the random values that determine its delay and whether it is
 * lost.
 */
export interface OutgoingMessage {
  readonly from: ActorId;
  readonly to: ActorId;
  readonly message: Message;
  readonly delayRandom: number;
  readonly lossRandom: number;
}

/**
 * The network's decision for one message: its delay, the reason it is lost (null if it arrives),
 * and whether it is duplicated. `network` is the updated network state.
 */
export interface Transmission<N> {
  readonly network: N;
  readonly delayUs: Micros;
  readonly lost: string | null;
  /** The delay of a duplicate delivery, or null if the message is not duplicated. */
  readonly duplicateUs: Micros | null;
}

/** A message injected into the simulation rather than sent by an actor. */
export interface ExternalMessage {
  readonly to: ActorId;
  readonly message: Message;
}

/** An external action, such as a fault or a user command, scheduled at a position in the run. */
export interface ScheduledIntervention {
  readonly at: Position;
}

/** The message that represents an intervention in the run's events. */
export interface InterventionMessage<I extends ScheduledIntervention> {
  readonly type: 'INTERVENTION';
  readonly intervention: I;
}

/**
 * The types that are specific to one simulated system: its network state, interventions, notes and
 * messages.
 */
export interface SystemTypes {
  readonly network: unknown;
  readonly intervention: ScheduledIntervention;
  readonly note: Note;
  readonly message: Message;
  readonly observed?: unknown;
}

/**
 * The immediate result of an intervention: the new network state, the messages to deliver and the
 * notes to log.
 */
export interface InterventionResult<S extends SystemTypes> {
  readonly network: S['network'];
  readonly messages: readonly ExternalMessage[];
  readonly notes: readonly S['note'][];
  /** The messages in flight that are now lost, by their `order`. */
  readonly dropped?: { readonly orders: readonly number[]; readonly reason: string };
}

/** Returns the result of an intervention that logs nothing. */
export const resultWithMessages = <N>(network: N, messages: readonly ExternalMessage[] = []) => ({
  network,
  messages,
  notes: [],
});

export const deliverMessage = <N, M extends Message>(network: N, to: ActorId, message: M) =>
  resultWithMessages(network, [{ to, message }]);

export interface ObservedActor {
  readonly snapshot: AnyMachineSnapshot;
  readonly context: unknown;
}

/**
 * Defines a simulated system for the kernel: its actors, and the behavior of the network between
 * them.
 */
export interface SystemModel<S extends SystemTypes> {
  readonly network: S['network'];
  /** Messages delivered at time 0. */
  readonly initialMessages: readonly ExternalMessage[];
  readonly limits?: RunLimits<S['intervention'], S['network']>;
  /**
   * Returns the state machine and input of an actor. The kernel calls this when the actor receives
   * its first message.
   */
  actorSpec(id: ActorId, seed: number): ActorSpec;
  /**
   * True if messages between the two actors never cross the network, for the whole run. The kernel
   * delivers such messages instantly, without calling `transmit`.
   */
  isLocal?(network: S['network'], from: ActorId, to: ActorId): boolean;
  /** Decides the delay, loss and duplication of one message. Must be pure. */
  transmit(network: S['network'], outgoing: OutgoingMessage): Transmission<S['network']>;
  /** Samples a named latency table for one of the actor's timers. Must be pure. */
  sampleLatency(table: string, actor: ActorId, network: S['network'], random: number): Micros;
  /**
   * Applies an intervention. `actorExists` reports whether an actor has been created yet, and
   * `pending` lists the messages and timers that are queued. Must be pure.
   */
  applyIntervention(
    network: S['network'],
    intervention: S['intervention'],
    actorExists: (actor: ActorId) => boolean,
    pending: () => readonly Envelope<S['message']>[],
  ): InterventionResult<S>;
  /** Applies a network change that a rule requested with `affectNetwork`. Must be pure. */
  affect?(network: S['network'], message: Message): InterventionResult<S>;
  /** Measures what no single actor can, without affecting the run. `update` must be pure. */
  readonly observer?: {
    readonly initial: S['observed'];
    update(
      before: S['observed'],
      event: SimEvent<S>,
      receiver: ObservedActor | undefined,
    ): S['observed'];
  };
}
