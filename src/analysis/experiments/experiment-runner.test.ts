import { describe, expect, it } from 'vitest';
import type { BatchRequest, Experiment, WorkerThread } from './experiment.ts';
import { ExperimentRunner } from './experiment-runner.ts';

const SIZE = 1_000;

/** Writes down which parts came, in which order. */
const list: Experiment<string, number[], number[]> = {
  id: 'list',
  jobCount: () => SIZE,
  runBatch: (_, from, to) => Array.from({ length: to - from + 1 }, (_, i) => from + i),
  initialResult: () => [],
  merge: (known, batch) => [...known, ...batch],
};

const first = (wanted: number) => ({
  ...list,
  canStopEarly: (known: number[]) => known.includes(wanted),
});

const ALL = Array.from({ length: SIZE }, (_, i) => i + 1);

interface FakeThread extends WorkerThread {
  readonly orders: BatchRequest[];
  ended: boolean;
}

/** Threads that answer when they are told to. */
function threads(maxThreads = 1) {
  let nowMs = 0;
  const made: FakeThread[] = [];
  const spawn = (): FakeThread => {
    const fake: FakeThread = {
      onmessage: null,
      onerror: null,
      orders: [],
      ended: false,
      postMessage: (order) => fake.orders.push(order),
      terminate: () => {
        fake.ended = true;
      },
    };
    made.push(fake);
    return fake;
  };
  const answer = (fake: FakeThread, ms = 100): void => {
    nowMs += ms;
    const { from, to } = fake.orders.at(-1)!;
    fake.onmessage?.({ data: list.runBatch('', from, to) });
  };
  return { parts: { spawn, maxThreads, now: () => nowMs }, made, answer };
}

describe('a study', () => {
  it.each([1, 2, 5])('puts every part together in its order, on %i threads', (count) => {
    const { parts, made, answer } = threads(count);
    const study = new ExperimentRunner(list, parts);
    const told: number[] = [];
    study.subscribe(() => told.push(study.state().framesDone));
    study.start('all');
    // The last thread is the quickest.
    for (let i = 0; study.state().isRunning; i++)
      answer(made[i % 3 === 0 ? (i / 3) % count : count - 1]!);
    expect(study.state()).toMatchObject({
      result: ALL,
      framesDone: SIZE,
      setup: 'all',
      remainingMs: null,
    });
    expect(told).toEqual(told.toSorted((a, b) => a - b));
    expect(made.every(({ ended }) => ended)).toBe(true);
  });

  it('ends where enough is known, whoever was quicker', () => {
    const { parts, made, answer } = threads(2);
    const study = new ExperimentRunner(first(3), parts);
    study.start('first');
    answer(made[1]!);
    expect(study.state()).toMatchObject({
      isRunning: true,
      framesDone: 0,
      result: null,
      remainingMs: null,
    });
    answer(made[0]!);
    expect(study.state()).toMatchObject({ isRunning: false, framesDone: 4, result: [1, 2, 3, 4] });
  });

  it('goes on from what is known where that counts as well', () => {
    const { parts, made, answer } = threads();
    const study = new ExperimentRunner(
      { ...list, canResume: (before, setup) => before === setup },
      parts,
    );
    study.start('all');
    answer(made[0]!);
    study.stop();
    study.start('all');
    expect(study.state()).toMatchObject({ isRunning: true, framesDone: 4, result: [1, 2, 3, 4] });
    while (study.state().isRunning) answer(made[1]!);
    expect(study.state().result).toEqual(ALL);
    study.start('all');
    expect(study.state()).toMatchObject({ isRunning: false, result: ALL });
    study.start('others');
    expect(study.state()).toMatchObject({
      isRunning: true,
      framesDone: 0,
      result: null,
      remainingMs: null,
    });
  });

  it('begins no thread that has nothing to do', () => {
    const { parts, made } = threads(8);
    new ExperimentRunner({ ...list, jobCount: () => 3 }, parts).start('few');
    expect(made.map(({ orders }) => orders.length)).toEqual([1, 1, 1]);
  });

  it('says how long it will take', () => {
    const { parts, made, answer } = threads();
    const study = new ExperimentRunner(list, parts);
    study.start('all');
    answer(made[0]!, 40);
    const { framesDone, remainingMs, elapsedMs } = study.state();
    expect(elapsedMs).toBe(40);
    expect(remainingMs).toBe(((SIZE - framesDone) * 40) / framesDone);
  });

  it('keeps what has come when it is stopped, and forgets it when it is told to', () => {
    const { parts, made, answer } = threads();
    const study = new ExperimentRunner(list, parts);
    study.start('all');
    answer(made[0]!);
    const { result } = study.state();
    study.stop();
    expect(study.state()).toMatchObject({ isRunning: false, result });
    expect(made[0]!.ended).toBe(true);
    answer(made[0]!);
    expect(study.state().result).toBe(result);
    study.reset();
    expect(study.state()).toMatchObject({ result: null, setup: null });
  });

  it('says a sentence when a thread fails, or when there is none', () => {
    const { parts, made } = threads();
    const study = new ExperimentRunner(list, parts);
    study.start('all');
    made[0]!.onerror?.(new Error('gone'));
    expect(study.state()).toMatchObject({
      isRunning: false,
      error: expect.stringMatching(/\.$/),
      setup: 'all',
    });
    const spawn = (): never => {
      throw new Error('no');
    };
    const without = new ExperimentRunner(list, { ...parts, spawn });
    without.start('all');
    expect(without.state().error).toMatch(/^This could not be computed/);
  });
});
