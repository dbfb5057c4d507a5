import { describe, expect, it } from 'vitest';
import { createMachine } from 'xstate';
import { createInterpretedDriver } from '../charts/driver.ts';
import { arm, type Effect, type Message } from '../effect.ts';
import type { SystemModel, SystemTypes } from '../model.ts';
import type { Envelope, SimEvent } from '../sim-event.ts';
import { comparePositions } from '../time.ts';
import { freezingDriver, kernelDigest, positionOf, toyModel } from '../toy.testkit.ts';
import {
  armTimerA,
  createScriptedKernel,
  createToyKernel,
  FAULT_SCHEDULE,
  iterateEvents,
  respondByType,
  runEvents,
  type ScriptedSystem,
  timerNamesOf,
} from './kernel.testkit.ts';
import { Kernel } from './kernel.ts';

/** True if `envelope` is a network duplicate of the envelope scheduled just before it. */
const isDuplicate = (before: Envelope<Message> | undefined, envelope: Envelope<Message>): boolean =>
  before?.message === envelope.message && before.to === envelope.to;

describe('a run', () => {
  it('is deterministic, with either driver', () => {
    const one = createToyKernel(FAULT_SCHEDULE);
    const other = createToyKernel(FAULT_SCHEDULE);
    expect(runEvents(one, 3_000)).toEqual(runEvents(other, 3_000));
    expect(kernelDigest(one)).toBe(kernelDigest(other));
    const interpreted = new Kernel(
      toyModel(),
      1,
      FAULT_SCHEDULE,
      freezingDriver(createInterpretedDriver()),
    );
    runEvents(interpreted, 3_000);
    expect(kernelDigest(interpreted)).toBe(kernelDigest(one));
  });

  it('changes with its seed and its interventions', () => {
    const hashes = [
      createToyKernel(),
      createToyKernel([], 2),
      createToyKernel(FAULT_SCHEDULE),
      createToyKernel(FAULT_SCHEDULE.slice(1)),
    ].map((kernel) => {
      runEvents(kernel, 500);
      return kernel.hash();
    });
    expect(new Set(hashes).size).toBe(4);
    expect(hashes[0]).toMatch(/^[0-9a-f]{16}$/);
  });

  it('orders events by time and breaks ties by scheduling order', () => {
    const events = runEvents(createToyKernel(FAULT_SCHEDULE), 3_000);
    let ties = 0;
    events.forEach((event, i) => {
      expect(event.count).toBe(i + 1);
      const before = events[i - 1];
      if (before === undefined) return;
      expect(comparePositions(positionOf(before), positionOf(event))).toBeLessThan(0);
      if (before.timeUs !== event.timeUs) return;
      ties++;
      expect(event.n).toBe(before.n + 1);
      if (event.envelope.to !== 'outside' && before.envelope.to !== 'outside')
        expect(event.envelope.order).toBeGreaterThan(before.envelope.order);
    });
    expect(ties).toBeGreaterThan(500);
  });

  it("has a hash that depends on each note's type and numeric fields", () => {
    const hashOf = (note: Effect) => {
      const kernel = createScriptedKernel(() => [note]);
      kernel.step();
      return kernel.hash();
    };
    const noteEffect = (type: string, lsn: number): Effect =>
      ({ kind: 'note', note: { type, lsn } }) as Effect;
    const hashes = [noteEffect('held', 1), noteEffect('held', 2), noteEffect('lost', 1)].map(
      hashOf,
    );
    expect(new Set(hashes).size).toBe(3);
  });
});

describe('a delivery', () => {
  it('is marked as not accepted and has no effect if the machine has no transition for it', () => {
    const kernel = createToyKernel(FAULT_SCHEDULE);
    const lastContexts = new Map<string, unknown>();
    const contextOf = ({ envelope }: SimEvent<SystemTypes>) => kernel.actor(envelope.to)?.context;
    let rejected = 0;
    for (const event of iterateEvents(kernel, 2_000)) {
      const { envelope, accepted, sent, notes } = event;
      if (!accepted) {
        rejected++;
        if (lastContexts.has(envelope.to))
          expect(contextOf(event)).toBe(lastContexts.get(envelope.to));
        expect([sent, notes]).toEqual([[], []]);
      }
      lastContexts.set(envelope.to, contextOf(event));
    }
    expect(rejected).toBeGreaterThan(50);
    expect(rejected).toBeLessThan(1_000);
  });

  it('of a lost message is recorded but never reaches the receiver', () => {
    const lost = runEvents(createToyKernel(FAULT_SCHEDULE), 2_000).filter(
      ({ envelope }) => envelope.lost !== null,
    );
    expect(lost.length).toBeGreaterThan(20);
    expect(
      lost.every(({ accepted, sent, notes }) => !accepted && sent.length + notes.length === 0),
    ).toBe(true);
  });

  it('produces a different hash when rejected than when accepted', () => {
    const rejectingModel: SystemModel<ScriptedSystem> = {
      network: 0,
      initialMessages: [{ to: 'it', message: { type: 'GO' } }],
      actorSpec: () => ({ machine: createMachine({}), input: undefined }),
      transmit: (network) => ({ network, delayUs: 1, lost: null, duplicateUs: null }),
      sampleLatency: () => 1,
      applyIntervention: (network) => ({ network, messages: [], notes: [] }),
    };
    const kernels = [new Kernel(rejectingModel, 1, []), createScriptedKernel(() => [])];
    expect(kernels.map((kernel) => kernel.step()?.accepted)).toEqual([false, true]);
    expect(kernels[0]?.hash()).not.toBe(kernels[1]?.hash());
  });

  it("arms a newly created receiver's initial timers, for that actor only", () => {
    const machine = createMachine({
      initial: 'young',
      states: { young: { after: { 30: 'old' } }, old: {} },
    });
    const toy = toyModel();
    const model = {
      ...toy,
      actorSpec: (id: string) =>
        id === 'S2' ? { machine, input: undefined } : toy.actorSpec(id, 1),
    };
    const kernel = new Kernel(model, 1, []);
    const newActor = () => kernel.actor('S2');
    while (newActor() === undefined) kernel.step();
    expect(timerNamesOf(newActor())).toEqual(['xstate.after.30.(machine).young']);
    const createdUs = kernel.position.timeUs;
    while (newActor()?.snapshot.value === 'young') kernel.step();
    expect(kernel.position.timeUs).toBe(createdUs + 30);
    const names = timerNamesOf(kernel.actor('S0'));
    expect(names.every((name) => /^(persist|gossip)/.test(name))).toBe(true);
  });

  it('carries the network state from one message to the next', () => {
    const kernel = createToyKernel(FAULT_SCHEDULE);
    const sent = runEvents(kernel, 1_000).flatMap((event) => event.sent);
    const duplicates = sent.filter((envelope, i) => isDuplicate(sent[i - 1], envelope));
    expect(kernel.network.sentCount).toBe(sent.length - duplicates.length);
  });

  it('happens twice if the network duplicates the message', () => {
    const events = runEvents(createToyKernel(FAULT_SCHEDULE), 1_000);
    const sent = events.flatMap((event) => event.sent);
    const duplicates = sent.filter((envelope, i) => isDuplicate(sent[i - 1], envelope));
    expect(duplicates.length).toBeGreaterThan(3);
    const arrived = new Set(events.map(({ envelope }) => envelope.order));
    const twice = duplicates.filter(({ order }) => arrived.has(order) && arrived.has(order - 1));
    expect(twice.length).toBeGreaterThan(0);
  });

  it('creates its receiver on demand, and no other actor', () => {
    const kernel = createToyKernel();
    expect(kernel.actorIds()).toEqual([]);
    kernel.step();
    expect(kernel.actorIds()).toEqual(['W']);
    expect(kernel.actor('L1')).toBeUndefined();
    runEvents(kernel, 500);
    expect(kernel.actorIds().toSorted()).toEqual([
      'L0',
      'L1',
      'L2',
      'S0',
      'S1',
      'S2',
      'S3',
      'S4',
      'S5',
      'W',
    ]);
  });
});

describe('simulated time', () => {
  it('can be advanced between events, but never backward', () => {
    const kernel = createScriptedKernel(respondByType({ GO: [armTimerA(10)] }));
    runEvents(kernel, 1);
    kernel.advanceClock(4);
    expect(kernel.position).toEqual({ timeUs: 4, n: 0 });
    kernel.advanceClock(2);
    expect(kernel.position).toEqual({ timeUs: 4, n: 0 });
    expect(runEvents(kernel, 1)[0]).toMatchObject({ timeUs: 10, n: 1, count: 2 });
  });

  it('and the order within a microsecond both determine the result of hasEventBy', () => {
    const kernel = createScriptedKernel(
      respondByType({ GO: [armTimerA(10), arm('b', 10, { type: 'B' })] }),
    );
    const reaches = (timeUs: number, n: number) => kernel.hasEventBy({ timeUs, n });
    expect([reaches(0, 0), reaches(0, 1)]).toEqual([false, true]);
    runEvents(kernel, 1);
    expect([reaches(9, 9), reaches(10, 0), reaches(10, 1)]).toEqual([false, false, true]);
    kernel.advanceClock(10);
    expect([reaches(10, 0), reaches(10, 1)]).toEqual([false, true]);
    runEvents(kernel, 1);
    expect([reaches(10, 1), reaches(10, 2), reaches(11, 0)]).toEqual([false, true, true]);
    runEvents(kernel, 1);
    expect(reaches(99, 99)).toBe(false);
  });
});

describe('a keyframe', () => {
  it('restores the complete state, even after the run has continued', () => {
    const kernel = createToyKernel(FAULT_SCHEDULE);
    const moments = Array.from({ length: 12 }, () => {
      runEvents(kernel, 97);
      return { saved: kernel.save(), was: kernelDigest(kernel) };
    });
    for (const [i, { saved, was }] of [...moments.entries()].toReversed()) {
      kernel.restore(saved);
      expect(kernelDigest(kernel)).toBe(was);
      runEvents(kernel, 97);
      expect(kernelDigest(kernel)).toBe(moments[i + 1]?.was ?? kernelDigest(kernel));
      runEvents(kernel, 60);
    }
  });
});
