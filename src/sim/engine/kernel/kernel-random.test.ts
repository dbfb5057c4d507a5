import { describe, expect, it } from 'vitest';
import { ActorDirectory } from '../random/actor-directory.ts';
import { deriveRandom, randomAt } from '../random/keyed-random.ts';
import type { SimEvent } from '../sim-event.ts';
import { kernelDigest, type ToySystem, toyModel } from '../toy.testkit.ts';
import { createToyKernel, runEvents, toyAct } from './kernel.testkit.ts';
import { Kernel } from './kernel.ts';

describe('randomness', () => {
  /**
   * Returns each message's delay, loss and random value, keyed by sender, receiver, type and
   * ordinal.
   */
  function messageOutcomes(events: readonly SimEvent<ToySystem>[]): ReadonlyMap<string, string> {
    const ordinals = new Map<string, number>();
    const out = new Map<string, string>();
    for (const { sent } of events)
      for (const { from, to, type, sentUs, atUs, lost, random } of sent) {
        const link = `${from} → ${to} ${type}`;
        const ordinal = ordinals.get(link) ?? 0;
        ordinals.set(link, ordinal + 1);
        out.set(`${link} ${ordinal}`, `${atUs - sentUs} µs, ${lost}, ${random}`);
      }
    return out;
  }

  it('gives the n-th message of a type on a link the same values, regardless of faults elsewhere', () => {
    const baseline = messageOutcomes(runEvents(createToyKernel(), 3_000));
    const killed = messageOutcomes(
      runEvents(
        createToyKernel([toyAct(333, 0, 'KILL', 'S5'), toyAct(600, 0, 'KILL', 'W')]),
        3_000,
      ),
    );
    const both = [...baseline.keys()].filter((key) => killed.has(key));
    expect(both.length).toBeGreaterThan(500);
    for (const key of both)
      expect(`${key}: ${killed.get(key)}`).toBe(`${key}: ${baseline.get(key)}`);
  });

  it('is not affected by earlier actor lookups', () => {
    const queried = createToyKernel();
    for (let i = 0; i < 50; i++) queried.actor(`X${i}`);
    const control = createToyKernel();
    runEvents(queried, 500);
    runEvents(control, 500);
    expect(kernelDigest(queried)).toBe(kernelDigest(control));
  });

  it("uses separate values for a message's delay, its loss and the receiver's choice", () => {
    const drawn: number[][] = [];
    const model: ReturnType<typeof toyModel> = {
      ...toyModel(),
      transmit: (network, { delayRandom, lossRandom }) => {
        drawn.push([delayRandom, lossRandom]);
        return { network, delayUs: 1, lost: null, duplicateUs: null };
      },
    };
    const sent = runEvents(new Kernel(model, 1, []), 100).flatMap((event) => event.sent);
    expect(drawn).toHaveLength(sent.length);
    const all = drawn.flatMap((pair, i) => [...pair, sent[i]?.random]);
    expect(new Set(all).size).toBe(all.length);
    expect(sent[0]?.random).toBe(deriveRandom(firstWriteRandom(1), 3));
    expect(drawn[0]).toEqual([
      deriveRandom(firstWriteRandom(1), 1),
      deriveRandom(firstWriteRandom(1), 2),
    ]);
  });

  /** Returns the base random value of the first WRITE from the writer to segment S0. */
  function firstWriteRandom(seed: number): number {
    const directory = new ActorDirectory(seed);
    return randomAt(directory.link(directory.entry('W'), 'S0', 'WRITE').key, 0);
  }

  it('loses messages at about the configured rate', () => {
    const sent = runEvents(createToyKernel(), 5_000).flatMap((event) => event.sent);
    const lost = sent.filter((envelope) => envelope.lost !== null).length;
    expect(lost / sent.length).toBeGreaterThan(0.015);
    expect(lost / sent.length).toBeLessThan(0.05);
  });
});
