import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../charts/rule-action.ts';
import { arm, type Delivery, type Effect, type RuleResult } from '../effect.ts';
import type { SystemModel, SystemTypes } from '../model.ts';
import type { SimEvent } from '../sim-event.ts';
import { freezingDriver, type ToyAct, type ToySystem, toyModel } from '../toy.testkit.ts';
import { Kernel } from './kernel.ts';

type ToyKernel = Kernel<ToySystem>;

/** A world of one actor: its network counts the acts. */
export interface ScriptedSystem extends SystemTypes {
  readonly network: number;
  readonly intervention: ToyAct;
}

/** Something done to a toy world, after `n` events of a microsecond. */
export const toyAct = (timeUs: number, n: number, does: ToyAct['does'], to = 'S1'): ToyAct => ({
  at: { timeUs, n },
  does,
  to,
});

/** The toy world, which fails loudly when a context is changed in place. */
export const createToyKernel = (acts: readonly ToyAct[] = [], seed = 1): ToyKernel =>
  new Kernel(toyModel(), seed, acts, freezingDriver());

/** At most so many events, one by one as they happen. */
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

/** So many events, once they have happened. */
export const runEvents = <S extends SystemTypes>(
  kernel: Kernel<S>,
  events: number,
): readonly SimEvent<S>[] => [...iterateEvents(kernel, events)];

/** Acts that keep a toy world busy: slow, killed, choked and flooded actors. */
export const FAULT_SCHEDULE: readonly ToyAct[] = [
  toyAct(90, 0, 'CHOKE', 'S2'),
  toyAct(200, 1, 'KILL', 'S1'),
  toyAct(200, 1, 'slow', 'S3'),
  toyAct(200, 2, 'CHOKE', 'S4'),
  toyAct(650, 0, 'KILL', 'W'),
  toyAct(700, 3, 'REVIVE', 'S1'),
  toyAct(900, 0, 'storm'),
];

/** A world of one actor that answers each event by its name. */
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

/** What that actor has heard by the end, each with its time. */
export const runAndListReceived = (kernel: Kernel<ScriptedSystem>): readonly string[] => {
  runEvents(kernel, 100);
  const context = kernel.actor('it')?.context as { received: readonly string[] } | undefined;
  return context?.received ?? [];
};

/** Arms timer `a`, which is heard as `A`. */
export const armTimerA = (delay: Parameters<typeof arm>[1]): Effect =>
  arm('a', delay, { type: 'A' });

/** Answers by the name of what was heard. */
export const respondByType =
  (script: Readonly<Record<string, readonly Effect[]>>) => (type: string) =>
    script[type] ?? [];
