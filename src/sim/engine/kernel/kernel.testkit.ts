import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../charts/rule-action.ts';
import { arm, type Delivery, type Effect, type RuleResult } from '../effect.ts';
import type { SystemModel, SystemTypes } from '../model.ts';
import type { SimEvent } from '../sim-event.ts';
import { freezingDriver, type ToyAct, type ToySystem, toyModel } from '../toy.testkit.ts';
import { Kernel } from './kernel.ts';
import type { Actor } from './keyframe.ts';

type ToyKernel = Kernel<ToySystem>;

/** A test system with one actor. Its network state counts the interventions applied. */
export interface ScriptedSystem extends SystemTypes {
  readonly network: number;
  readonly intervention: ToyAct;
}

/** Returns an intervention scheduled after the `n`-th event of the microsecond `timeUs`. */
export const toyAct = (timeUs: number, n: number, does: ToyAct['does'], to = 'S1'): ToyAct => ({
  at: { timeUs, n },
  does,
  to,
});

/** Creates a kernel for the toy model. Contexts are frozen, so mutating one throws. */
export const createToyKernel = (acts: readonly ToyAct[] = [], seed = 1): ToyKernel =>
  new Kernel(toyModel(), seed, acts, freezingDriver());

/** Steps the kernel up to `events` times, yielding each event as it runs. */
export function* iterateEvents<S extends SystemTypes>(
  kernel: Kernel<S>,
  events: number,
): Generator<SimEvent<S>> {
  for (let i = 0; i < events; i++) {
    const event = kernel.step();
    if (event === null) return;
    yield event;
  }
}

/** Steps the kernel up to `events` times and returns the events. */
export const runEvents = <S extends SystemTypes>(
  kernel: Kernel<S>,
  events: number,
): readonly SimEvent<S>[] => [...iterateEvents(kernel, events)];

/**
 * A mix of faults for the toy model: slow, killed and overloaded actors, and heavy message loss.
 */
export const FAULT_SCHEDULE: readonly ToyAct[] = [
  toyAct(90, 0, 'CHOKE', 'S2'),
  toyAct(200, 1, 'KILL', 'S1'),
  toyAct(200, 1, 'slow', 'S3'),
  toyAct(200, 2, 'CHOKE', 'S4'),
  toyAct(650, 0, 'KILL', 'W'),
  toyAct(700, 3, 'REVIVE', 'S1'),
  toyAct(900, 0, 'storm'),
];

/**
 * Creates a kernel with a single actor, which handles each event by returning the effects from
 * `respond`.
 */
export function createScriptedKernel(
  respond: (type: string) => readonly Effect[],
  acts: readonly ToyAct[] = [],
  delayUs = 1,
): Kernel<ScriptedSystem> {
  const rule = (
    received: readonly string[],
    { type, atUs }: Delivery,
  ): RuleResult<readonly string[]> => [[...received, `${type} ${atUs}`], respond(type)];
  const machine = setup({
    types: {} as { context: { received: readonly string[] }; events: Delivery },
    actions: protocolActions,
  }).createMachine({
    context: { received: [] },
    on: Object.fromEntries(
      ['GO', 'A', 'B', 'C', 'KILL'].map((type) => [
        type,
        {
          actions: ruleAction((c: { received: readonly string[] }, d: Delivery) => {
            const [received, effects] = rule(c.received, d);
            return [{ received }, effects];
          }),
        },
      ]),
    ),
  });
  const model: SystemModel<ScriptedSystem> = {
    network: 0,
    initialMessages: [{ to: 'it', message: { type: 'GO' } }],
    actorSpec: () => ({ machine, input: undefined }),
    transmit: (network) => ({ network, delayUs, lost: null, duplicateUs: null }),
    sampleLatency: (table) => (table === 'disk' ? 7 : 3),
    applyIntervention: (network, { does, to }) => ({
      network: network + 1,
      messages: [{ to, message: { type: does } }],
      notes: [],
    }),
  };
  return new Kernel(model, 1, acts);
}

/**
 * Runs up to 100 events and returns the type and time of each event that the scripted actor
 * received.
 */
export const runAndListReceived = (kernel: Kernel<ScriptedSystem>): readonly string[] => {
  runEvents(kernel, 100);
  const context = kernel.actor('it')?.context as { received: readonly string[] } | undefined;
  return context?.received ?? [];
};

/** Returns an effect that arms timer `a`, which fires with a message of type `A`. */
export const armTimerA = (delay: Parameters<typeof arm>[1]): Effect =>
  arm('a', delay, { type: 'A' });

/** Returns a `respond` function that looks up the effects for each event type in `script`. */
export const respondByType =
  (script: Readonly<Record<string, readonly Effect[]>>) => (type: string) =>
    script[type] ?? [];

/** Returns the names of an actor's running timers, newest first. */
export function timerNamesOf(actor: Actor | undefined): readonly string[] {
  const names: string[] = [];
  for (let timer = actor?.timers; timer; timer = timer.older) names.push(timer.name);
  return names;
}
