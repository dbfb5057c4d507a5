import { setup } from 'xstate';
import { protocolActions, step } from '../charts/step.ts';
import { arm, type Delivery, type Effect, type Outcome } from '../effect.ts';
import type { SimEvent } from '../happening.ts';
import type { Model, System } from '../model.ts';
import { type Act, frozen, type Toy, toyModel } from '../toy.testkit.ts';
import { Kernel } from './kernel.ts';

type World = Kernel<Toy>;

/** A world of one actor: its network counts the acts. */
export interface Scripted extends System {
  readonly network: number;
  readonly intervention: Act;
}

/** Something done to a toy world, after `n` events of a microsecond. */
export const act = (timeUs: number, n: number, does: Act['does'], to = 'S1'): Act => ({
  at: { timeUs, n },
  does,
  to,
});

/** The toy world, which fails loudly when a context is changed in place. */
export const world = (acts: readonly Act[] = [], seed = 1): World =>
  new Kernel(toyModel(), seed, acts, frozen());

/** At most so many events, one by one as they happen. */
export function* steps<S extends System>(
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
export const played = <S extends System>(
  kernel: Kernel<S>,
  events: number,
): readonly SimEvent<S>[] => [...steps(kernel, events)];

/** Acts that keep a toy world busy: slow, killed, choked and flooded actors. */
export const busy: readonly Act[] = [
  act(90, 0, 'CHOKE', 'S2'),
  act(200, 1, 'KILL', 'S1'),
  act(200, 1, 'slow', 'S3'),
  act(200, 2, 'CHOKE', 'S4'),
  act(650, 0, 'KILL', 'W'),
  act(700, 3, 'REVIVE', 'S1'),
  act(900, 0, 'storm'),
];

/** A world of one actor that answers each event by its name. */
export function scripted(
  respond: (type: string) => readonly Effect[],
  acts: readonly Act[] = [],
  delayUs = 1,
): Kernel<Scripted> {
  const rule = (
    received: readonly string[],
    { type, atUs }: Delivery,
  ): Outcome<readonly string[]> => [[...received, `${type} ${atUs}`], respond(type)];
  const machine = setup({
    types: {} as { context: { received: readonly string[] }; events: Delivery },
    actions: protocolActions,
  }).createMachine({
    context: { received: [] },
    on: Object.fromEntries(
      ['GO', 'A', 'B', 'C', 'KILL'].map((type) => [
        type,
        {
          actions: step((c: { received: readonly string[] }, d: Delivery) => {
            const [received, effects] = rule(c.received, d);
            return [{ received }, effects];
          }),
        },
      ]),
    ),
  });
  const model: Model<Scripted> = {
    network: 0,
    start: [{ to: 'it', message: { type: 'GO' } }],
    birth: () => ({ machine, input: undefined }),
    transmit: (network) => ({ network, delayUs, lost: null, againUs: null }),
    sample: (table) => (table === 'disk' ? 7 : 3),
    react: (network, { does, to }) => ({
      network: network + 1,
      posts: [{ to, message: { type: does } }],
      notes: [],
    }),
  };
  return new Kernel(model, 1, acts);
}

/** What that actor has heard by the end, each with its time. */
export const runAndListReceived = (kernel: Kernel<Scripted>): readonly string[] => {
  played(kernel, 100);
  const context = kernel.actor('it')?.context as { received: readonly string[] } | undefined;
  return context?.received ?? [];
};

/** Arms timer `a`, which is heard as `A`. */
export const armA = (delay: Parameters<typeof arm>[1]): Effect => arm('a', delay, { type: 'A' });

/** Answers by the name of what was heard. */
export const byName = (script: Readonly<Record<string, readonly Effect[]>>) => (type: string) =>
  script[type] ?? [];
