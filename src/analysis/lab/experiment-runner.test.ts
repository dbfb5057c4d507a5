import { describe, expect, it } from 'vitest';
import type { BatchRequest, Experiment, WorkerThread } from './experiment.ts';
import { ExperimentRunner } from './experiment-runner.ts';

const JOB_COUNT = 1_000;

/**
 * An experiment whose result is the list of job numbers, in the order in which they were merged.
 */
const listExperiment: Experiment<string, number[], number[]> = {
  id: 'list',
  jobCount: () => JOB_COUNT,
  runBatch: (_, from, to) => Array.from({ length: to - from + 1 }, (_, i) => from + i),
  initialResult: () => [],
  merge: (merged, batch) => [...merged, ...batch],
};

const stoppingAt = (job: number) => ({
  ...listExperiment,
  canStopEarly: (merged: number[]) => merged.includes(job),
});

const ALL_JOBS = Array.from({ length: JOB_COUNT }, (_, i) => i + 1);

interface FakeThread extends WorkerThread {
  readonly requests: BatchRequest[];
  isTerminated: boolean;
}

/** Creates fake worker threads that respond only when the test calls `respond`. */
function createFakeThreads(maxThreads = 1) {
  let nowMs = 0;
  const spawned: FakeThread[] = [];
  const spawn = (): FakeThread => {
    const fake: FakeThread = {
      onmessage: null,
      onerror: null,
      requests: [],
      isTerminated: false,
      postMessage: (request) => fake.requests.push(request),
      terminate: () => {
        fake.isTerminated = true;
      },
    };
    spawned.push(fake);
    return fake;
  };
  const respond = (fake: FakeThread, ms = 100): void => {
    nowMs += ms;
    const { from, to } = fake.requests.at(-1)!;
    fake.onmessage?.({ data: listExperiment.runBatch('', from, to) });
  };
  return { parts: { spawn, maxThreads, now: () => nowMs }, made: spawned, answer: respond };
}

describe('ExperimentRunner', () => {
  it.each([1, 2, 5])('merges all jobs in order on %i threads', (count) => {
    const { parts: provider, made: spawned, answer: respond } = createFakeThreads(count);
    const runner = new ExperimentRunner(listExperiment, provider);
    const progress: number[] = [];
    runner.subscribe(() => progress.push(runner.state().completedCount));
    runner.start('all');
    // The last thread responds most often, so batches arrive out of order.
    for (let i = 0; runner.state().isRunning; i++)
      respond(spawned[i % 3 === 0 ? (i / 3) % count : count - 1]!);
    expect(runner.state()).toMatchObject({
      result: ALL_JOBS,
      completedCount: JOB_COUNT,
      setup: 'all',
      remainingMs: null,
    });
    expect(progress).toEqual(progress.toSorted((a, b) => a - b));
    expect(spawned.every(({ isTerminated }) => isTerminated)).toBe(true);
  });

  it('stops early at the same job regardless of which thread responds first', () => {
    const { parts: provider, made: spawned, answer: respond } = createFakeThreads(2);
    const runner = new ExperimentRunner(stoppingAt(3), provider);
    runner.start('first');
    respond(spawned[1]!);
    expect(runner.state()).toMatchObject({
      isRunning: true,
      completedCount: 0,
      result: null,
      remainingMs: null,
    });
    respond(spawned[0]!);
    expect(runner.state()).toMatchObject({
      isRunning: false,
      completedCount: 4,
      result: [1, 2, 3, 4],
    });
  });

  it('resumes from the previous result when the setup allows it', () => {
    const { parts: provider, made: spawned, answer: respond } = createFakeThreads();
    const runner = new ExperimentRunner(
      { ...listExperiment, canResume: (before, setup) => before === setup },
      provider,
    );
    runner.start('all');
    respond(spawned[0]!);
    runner.stop();
    runner.start('all');
    expect(runner.state()).toMatchObject({
      isRunning: true,
      completedCount: 4,
      result: [1, 2, 3, 4],
    });
    while (runner.state().isRunning) respond(spawned[1]!);
    expect(runner.state().result).toEqual(ALL_JOBS);
    runner.start('all');
    expect(runner.state()).toMatchObject({ isRunning: false, result: ALL_JOBS });
    runner.start('others');
    expect(runner.state()).toMatchObject({
      isRunning: true,
      completedCount: 0,
      result: null,
      remainingMs: null,
    });
  });

  it('spawns no more threads than there are jobs', () => {
    const { parts: provider, made: spawned } = createFakeThreads(8);
    new ExperimentRunner({ ...listExperiment, jobCount: () => 3 }, provider).start('few');
    expect(spawned.map(({ requests }) => requests.length)).toEqual([1, 1, 1]);
  });

  it('estimates the remaining time', () => {
    const { parts: provider, made: spawned, answer: respond } = createFakeThreads();
    const runner = new ExperimentRunner(listExperiment, provider);
    runner.start('all');
    respond(spawned[0]!, 40);
    const { completedCount, remainingMs, elapsedMs } = runner.state();
    expect(elapsedMs).toBe(40);
    expect(remainingMs).toBe(((JOB_COUNT - completedCount) * 40) / completedCount);
  });

  it('keeps the partial result on stop, and discards it on reset', () => {
    const { parts: provider, made: spawned, answer: respond } = createFakeThreads();
    const runner = new ExperimentRunner(listExperiment, provider);
    runner.start('all');
    respond(spawned[0]!);
    const { result } = runner.state();
    runner.stop();
    expect(runner.state()).toMatchObject({ isRunning: false, result });
    expect(spawned[0]!.isTerminated).toBe(true);
    respond(spawned[0]!);
    expect(runner.state().result).toBe(result);
    runner.reset();
    expect(runner.state()).toMatchObject({ result: null, setup: null });
  });

  it('reports an error when a thread fails or cannot be spawned', () => {
    const { parts: provider, made: spawned } = createFakeThreads();
    const runner = new ExperimentRunner(listExperiment, provider);
    runner.start('all');
    spawned[0]!.onerror?.(new Error('gone'));
    expect(runner.state()).toMatchObject({
      isRunning: false,
      error: expect.stringMatching(/\.$/),
      setup: 'all',
    });
    const spawn = (): never => {
      throw new Error('no');
    };
    const runnerWithoutThreads = new ExperimentRunner(listExperiment, { ...provider, spawn });
    runnerWithoutThreads.start('all');
    expect(runnerWithoutThreads.state().error).toMatch(/^This could not be computed/);
  });
});
