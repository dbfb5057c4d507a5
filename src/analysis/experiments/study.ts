import type { StallReport } from '../../scenario/links/stall-link.ts';
import {
  type Experiment,
  isStalled,
  type PartsOrder,
  type Thread,
  type Threads,
} from './experiment.ts';

/** What has come is told after so much work of one thread, more or less. */
const BATCH_MS = 250;
/** Nobody knows yet how long a part takes. */
const FIRST_BATCH = 4;
const FAILED = 'This could not be computed because a worker thread failed.';

/** How far a study is, and what it has found. */
export interface StudyState<Setup, Result> {
  readonly isRunning: boolean;
  /** What is asked, or was; null before anybody asked. */
  readonly setup: Setup | null;
  /** Null before the first parts have come. */
  readonly result: Result | null;
  /** Parts that the result is made of: from the first on, without a gap. */
  readonly done: number;
  readonly size: number;
  /** Wall time so far, and what is left of it as far as can be told. */
  readonly spentMs: number;
  readonly leftMs: number | null;
  /** Why it could not be done; null when it could. */
  readonly problem: string | null;
  /** Set when the problem is a run that stopped making progress. */
  readonly stall?: StallReport;
}

const NOTHING: StudyState<never, never> = {
  isRunning: false,
  setup: null,
  result: null,
  done: 0,
  size: 0,
  spentMs: 0,
  leftMs: null,
  problem: null,
};

/** Carries an experiment out to its end. `tell` hears how far it is. */
export function runExperiment<Setup, Batch, Result>(
  experiment: Experiment<Setup, Batch, Result>,
  setup: Setup,
  threads: Threads,
  onProgress: (state: StudyState<Setup, Result>) => void = () => {},
): Promise<StudyState<Setup, Result>> {
  const study = new Study(experiment, threads);
  return new Promise((resolve) => {
    study.subscribe(() => {
      const state = study.state();
      onProgress(state);
      if (!state.isRunning) resolve(state);
    });
    study.begin(setup);
  });
}

/** Carries out one experiment at a time on all threads, and tells what has come of it so far. */
export class Study<Setup, Batch, Result> {
  readonly #experiment: Experiment<Setup, Batch, Result>;
  readonly #threads: Threads;
  readonly #listeners = new Set<() => void>();
  #state: StudyState<Setup, Result> = NOTHING;
  #working: Thread[] = [];

  constructor(experiment: Experiment<Setup, Batch, Result>, threads: Threads) {
    this.#experiment = experiment;
    this.#threads = threads;
  }

  readonly state = (): StudyState<Setup, Result> => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Begins, in place of whatever was there, or goes on from it. */
  begin(setup: Setup): void {
    this.#end();
    const { now, count } = this.#threads;
    const experiment = this.#experiment;
    const size = experiment.size(setup);
    const begunMs = now();
    /** Batches that came before those with smaller numbers, by their first part. */
    const early = new Map<number, { readonly batch: Batch; readonly to: number }>();
    const resumed = this.#resumePoint(setup);
    let result = resumed.result ?? experiment.begin(setup);
    let { done } = resumed;
    let next = done + 1;
    const onBatch = (from: number, to: number, batch: Batch): void => {
      early.set(from, { batch, to });
      let isOver = false;
      for (let due = early.get(done + 1); due && !isOver; due = early.get(done + 1)) {
        early.delete(done + 1);
        result = experiment.add(result, due.batch);
        done = due.to;
        isOver = done === size || (experiment.isEnough?.(result) ?? false);
      }
      publishProgress(!isOver);
    };
    const publishProgress = (isRunning: boolean): void => {
      if (!isRunning) this.#end();
      const spentMs = now() - begunMs;
      const doneNow = done - resumed.done;
      this.#become({
        isRunning,
        setup,
        result: done === 0 ? null : result,
        done,
        size,
        spentMs,
        leftMs: isRunning && doneNow > 0 ? ((size - done) * spentMs) / doneNow : null,
        problem: null,
      });
    };
    const order = (thread: Thread, parts: number): void => {
      if (next > size) return;
      const from = next;
      const to = Math.min(size, from + parts - 1);
      next = to + 1;
      const dispatchedMs = now();
      thread.onmessage = ({ data }) => {
        if (isStalled(data)) {
          this.#fail(data.stall);
          return;
        }
        const perPartMs = Math.max((now() - dispatchedMs) / (to - from + 1), 0.001);
        order(thread, Math.max(1, Math.round(BATCH_MS / perPartMs)));
        onBatch(from, to, data as Batch);
      };
      thread.postMessage({ experiment: experiment.id, setup, from, to } satisfies PartsOrder);
    };
    if (done >= size) {
      publishProgress(false);
      return;
    }
    this.#become({ ...NOTHING, isRunning: true, setup, size, ...resumed });
    try {
      // Where there are few parts, each thread gets some.
      const first = Math.min(FIRST_BATCH, Math.ceil(size / (FIRST_BATCH * count)));
      for (let i = 0; i < count && next <= size; i++) order(this.#thread(), first);
    } catch {
      this.#fail();
    }
  }

  /** What is known of it from before. */
  #resumePoint(setup: Setup): { readonly result: Result | null; readonly done: number } {
    const { setup: before, result, done } = this.#state;
    const goesOn = before !== null && (this.#experiment.continues?.(before, setup) ?? false);
    return goesOn ? { result, done } : { result: null, done: 0 };
  }

  /** Ends it where it is: what has come stays. */
  stop(): void {
    this.#end();
    this.#become({ ...this.#state, isRunning: false, leftMs: null });
  }

  /** Ends it, and forgets what has come. */
  forget(): void {
    this.#end();
    this.#become(NOTHING);
  }

  #thread(): Thread {
    const thread = this.#threads.thread();
    thread.onerror = () => this.#fail();
    this.#working.push(thread);
    return thread;
  }

  /** What was asked stays, so that whoever looks for an answer does not ask the same again at once. */
  #fail(stall?: StallReport): void {
    this.#end();
    this.#become({
      ...NOTHING,
      setup: this.#state.setup,
      problem: stall?.message ?? FAILED,
      ...(stall && { stall }),
    });
  }

  #end(): void {
    for (const thread of this.#working) {
      thread.onmessage = null;
      thread.onerror = null;
      thread.terminate();
    }
    this.#working = [];
  }

  #become(state: StudyState<Setup, Result>): void {
    this.#state = state;
    for (const listener of this.#listeners) listener();
  }
}
