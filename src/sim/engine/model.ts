import type { AnyStateMachine } from 'xstate';
import type { ActorId, Message, Note } from './effect.ts';
import type { Micros, Position } from './time.ts';

/** A machine and what its first context is made from. */
export interface ActorSpec {
  readonly machine: AnyStateMachine;
  readonly input: unknown;
}

/** A message about to leave, with the luck that decides its fate. */
export interface OutgoingMessage {
  readonly from: ActorId;
  readonly to: ActorId;
  readonly message: Message;
  readonly delayRandom: number;
  readonly lossRandom: number;
}

/** How long a message travels, why it will not arrive (null when it will), and whether it does so twice. */
export interface Transmission<N> {
  readonly network: N;
  readonly delayUs: Micros;
  readonly lost: string | null;
  /** Time to a second arrival of the same message; null when it arrives once. */
  readonly duplicateUs: Micros | null;
}

/** A message that starts without having been sent by an actor. */
export interface ExternalMessage {
  readonly to: ActorId;
  readonly message: Message;
}

/** An action from outside, at a place in the run. */
export interface ScheduledIntervention {
  readonly at: Position;
}

/** The message by which an action from outside is told. */
export interface InterventionMessage<I extends ScheduledIntervention> {
  readonly type: 'INTERVENTION';
  readonly intervention: I;
}

/** What a system is made of, as types: each has its own, and whatever happens in it is told in them. */
export interface SystemTypes {
  readonly network: unknown;
  readonly intervention: ScheduledIntervention;
  readonly note: Note;
  readonly message: Message;
}

/** What an action from outside does at once: a new network, messages to actors, facts to tell. */
export interface InterventionResult<S extends SystemTypes> {
  readonly network: S['network'];
  readonly messages: readonly ExternalMessage[];
  readonly notes: readonly S['note'][];
}

/** Everything the kernel does not know: who the actors are and how the network between them behaves. */
export interface SystemModel<S extends SystemTypes> {
  readonly network: S['network'];
  /** Messages delivered at time 0. */
  readonly initialMessages: readonly ExternalMessage[];
  /** The machine of an actor that is heard of for the first time. */
  actorSpec(id: ActorId): ActorSpec;
  /** Decides one message's fate. Pure. */
  transmit(network: S['network'], outgoing: OutgoingMessage): Transmission<S['network']>;
  /** A draw from a named latency table, for a timer of the given actor. Pure. */
  sampleLatency(table: string, actor: ActorId, network: S['network'], random: number): Micros;
  /** Carries out an action from outside; `actorExists` tells the actors that exist by then. Pure. */
  applyIntervention(
    network: S['network'],
    intervention: S['intervention'],
    actorExists: (actor: ActorId) => boolean,
  ): InterventionResult<S>;
  /** Carries out what a rule asks of the network, where one does. Pure. */
  affect?(network: S['network'], message: Message): InterventionResult<S>;
}
