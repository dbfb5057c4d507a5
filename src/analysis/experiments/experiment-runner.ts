import type { StallReport } from '../../scenario/links/stall-link.ts';
import {
  type BatchRequest,
  type Experiment,
  isStalledBatch,
  type ThreadProvider,
  type WorkerThread,
} from './experiment.ts';

/** What has come is told after so much work of one thread, more or less. */
const TARGET_BATCH_MS = 250;
/** Nobody knows yet how long a part takes. */
const INITIAL_BATCH_SIZE = 4;
const WORKER_FAILED_MESSAGE = 'This could not be computed because a worker thread failed.';

/** How far a study is, and what it has found. */
export interface ExperimentState<Setup, Result> {
  readonly isRunning: boolean;
  /** What is asked, or was; null before anybody asked. */
  readonly setup: Setup | null;
  /** Null before the first parts have come. */
  readonly result: Result | null;
  /** Parts that the result is made of: from the first on, without a gap. */
  readonly completedCount: number;
  readonly totalCount: number;
  /** Wall time so far, and what is left of it as far as can be told. */
  readonly elapsedMs: number;
  readonly remainingMs: number | null;
  /** Why it could not be done; null when it could. */
  readonly error: string | null;
  /** Set when the problem is a run that stopped making progress. */
  readonly stall?: StallReport;
}

const INITIAL_STATE: ExperimentState<never, never> = {
  isRunning: false,
  setup: null,
  result: null,
  completedCount: 0,
  totalCount: 0,
  elapsedMs: 0,
  remainingMs: null,
  error: null,
};

/** Carries an experiment out to its end. `tell` hears how far it is. */
export function runExperiment<Setup, Batch, Result>(
  experiment: Experiment<Setup, Batch, Result>,
  setup: Setup,
  threads: ThreadProvider,
  onProgress: (state: ExperimentState<Setup, Result>) => void = () => {},
): Promise<ExperimentState<Setup, Result>> {
  const runner = new ExperimentRunner(experiment, threads);
  return new Promise((resolve) => {
    runner.subscribe(() => {
      const state = runner.state();
      onProgress(state);
      if (!state.isRunning) resolve(state);
    });
    runner.start(setup);
  });
}

/** Carries out one experiment at a time on all threads, and tells what has come of it so far. */
export class ExperimentRunner<Setup, Batch, Result> {
  readonly #experiment: Experiment<Setup, Batch, Result>;
  readonly #threads: ThreadProvider;
  readonly #listeners = new Set<() => void>();
  #state: ExperimentState<Setup, Result> = INITIAL_STATE;
  #workers: WorkerThread[] = [];

  constructor(experiment: Experiment<Setup, Batch, Result>, threads: ThreadProvider) {
    this.#experiment = experiment;
    this.#threads = threads;
  }

  readonly state = (): ExperimentState<Setup, Result> => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Begins, in place of whatever was there, or goes on from it. */
  start(setup: Setup): void {
    this.#terminateWorkers();
    const { now, maxThreads } = this.#threads;
    const experiment = this.#experiment;
    const totalCount = experiment.jobCount(setup);
    const startMs = now();
    /** Batches that came before those with smaller numbers, by their first part. */
    const outOfOrder = new Map<number, { readonly batch: Batch; readonly to: number }>();
    const resumed = this.#resumePoint(setup);
    let result = resumed.result ?? experiment.initialResult(setup);
    let { completedCount } = resumed;
    let next = completedCount + 1;
    const onBatch = (from: number, to: number, batch: Batch): void => {
      outOfOrder.set(from, { batch, to });
      let isFinished = false;
      for (
        let ready = outOfOrder.get(completedCount + 1);
        ready && !isFinished;
        ready = outOfOrder.get(completedCount + 1)
      ) {
        outOfOrder.delete(completedCount + 1);
        result = experiment.merge(result, ready.batch);
        completedCount = ready.to;
        isFinished = completedCount === totalCount || (experiment.canStopEarly?.(result) ?? false);
      }
      publishProgress(!isFinished);
    };
    const publishProgress = (isRunning: boolean): void => {
      if (!isRunning) this.#terminateWorkers();
      const elapsedMs = now() - startMs;
      const doneSinceStart = completedCount - resumed.completedCount;
      this.#setState({
        isRunning,
        setup,
        result: completedCount === 0 ? null : result,
        completedCount,
        totalCount,
        elapsedMs,
        remainingMs:
          isRunning && doneSinceStart > 0
            ? ((totalCount - completedCount) * elapsedMs) / doneSinceStart
            : null,
        error: null,
      });
    };
    const dispatchBatch = (thread: WorkerThread, batchSize: number): void => {
      if (next > totalCount) return;
      const from = next;
      const to = Math.min(totalCount, from + batchSize - 1);
      next = to + 1;
      const dispatchedMs = now();
      thread.onmessage = ({ data }) => {
        if (isStalledBatch(data)) {
          this.#fail(data.stall);
          return;
        }
        const perJobMs = Math.max((now() - dispatchedMs) / (to - from + 1), 0.001);
        dispatchBatch(thread, Math.max(1, Math.round(TARGET_BATCH_MS / perJobMs)));
        onBatch(from, to, data as Batch);
      };
      thread.postMessage({ experiment: experiment.id, setup, from, to } satisfies BatchRequest);
    };
    if (completedCount >= totalCount) {
      publishProgress(false);
      return;
    }
    this.#setState({ ...INITIAL_STATE, isRunning: true, setup, totalCount, ...resumed });
    try {
      // Where there are few parts, each thread gets some.
      const firstBatchSize = Math.min(
        INITIAL_BATCH_SIZE,
        Math.ceil(totalCount / (INITIAL_BATCH_SIZE * maxThreads)),
      );
      for (let i = 0; i < maxThreads && next <= totalCount; i++)
        dispatchBatch(this.#spawnWorker(), firstBatchSize);
    } catch {
      this.#fail();
    }
  }

  /** What is known of it from before. */
  #resumePoint(setup: Setup): { readonly result: Result | null; readonly completedCount: number } {
    const { setup: previous, result, completedCount } = this.#state;
    const canResume = previous !== null && (this.#experiment.canResume?.(previous, setup) ?? false);
    return canResume ? { result, completedCount } : { result: null, completedCount: 0 };
  }

  /** Ends it where it is: what has come stays. */
  stop(): void {
    this.#terminateWorkers();
    this.#setState({ ...this.#state, isRunning: false, remainingMs: null });
  }

  /** Ends it, and forgets what has come. */
  reset(): void {
    this.#terminateWorkers();
    this.#setState(INITIAL_STATE);
  }

  #spawnWorker(): WorkerThread {
    const thread = this.#threads.spawn();
    thread.onerror = () => this.#fail();
    this.#workers.push(thread);
    return thread;
  }

  /** What was asked stays, so that whoever looks for an answer does not ask the same again at once. */
  #fail(stall?: StallReport): void {
    this.#terminateWorkers();
    this.#setState({
      ...INITIAL_STATE,
      setup: this.#state.setup,
      error: stall?.message ?? WORKER_FAILED_MESSAGE,
      ...(stall && { stall }),
    });
  }

  #terminateWorkers(): void {
    for (const thread of this.#workers) {
      thread.onmessage = null;
      thread.onerror = null;
      thread.terminate();
    }
    this.#workers = [];
  }

  #setState(state: ExperimentState<Setup, Result>): void {
    this.#state = state;
    for (const listener of this.#listeners) listener();
  }
}
