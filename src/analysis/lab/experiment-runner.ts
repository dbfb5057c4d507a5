import type { StallReport } from '../../scenario/links/stall-link.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import {
  type BatchRequest,
  type Experiment,
  isStalledBatch,
  type ThreadProvider,
  type WorkerThread,
} from './experiment.ts';

/**
 * Batches are sized to take about this long, which determines how often each thread reports
 * progress.
 */
const TARGET_BATCH_MS = 250;
/**
 * The maximum size of a thread's first batch, which is dispatched before the duration of a job has
 * been measured.
 */
const INITIAL_BATCH_SIZE = 4;
const WORKER_FAILED_MESSAGE = 'This could not be computed because a worker thread failed.';

export interface ExperimentState<Setup, Result> {
  readonly isRunning: boolean;
  /**
   * The setup of the current or most recent experiment. Null before the first start and after a
   * reset.
   */
  readonly setup: Setup | null;
  /** Null until the first batch has been merged. */
  readonly result: Result | null;
  /**
   * The number of jobs merged into `result`. These jobs are always consecutive, starting from job
   * 1.
   */
  readonly completedCount: number;
  readonly totalCount: number;
  /**
   * The wall-clock time since the start. `remainingMs` is extrapolated from it, and is null if
   * there is no estimate.
   */
  readonly elapsedMs: number;
  readonly remainingMs: number | null;
  readonly error: string | null;
  /** Set if the experiment failed because a run stopped making progress. */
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

/** Resolves with the final state, and calls `onProgress` on every change of the state. */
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

/**
 * Runs one experiment at a time on a pool of worker threads, and notifies subscribers of its
 * progress.
 */
export class ExperimentRunner<Setup, Batch, Result> {
  readonly #experiment: Experiment<Setup, Batch, Result>;
  readonly #threads: ThreadProvider;
  readonly #changes = new Emitter();
  readonly subscribe = this.#changes.subscribe;
  #state: ExperimentState<Setup, Result> = INITIAL_STATE;
  #workers: WorkerThread[] = [];

  constructor(experiment: Experiment<Setup, Batch, Result>, threads: ThreadProvider) {
    this.#experiment = experiment;
    this.#threads = threads;
  }

  readonly state = (): ExperimentState<Setup, Result> => this.#state;

  /**
   * Starts the experiment, canceling any that is in progress. Reuses the previous result if the
   * experiment's `canResume` allows it.
   */
  start(setup: Setup): void {
    this.#terminateWorkers();
    const { now, maxThreads } = this.#threads;
    const experiment = this.#experiment;
    const totalCount = experiment.jobCount(setup);
    const startMs = now();
    /**
     * Batches that are waiting for earlier batches before they can be merged, keyed by their first
     * job number.
     */
    const outOfOrder = new Map<number, { readonly batch: Batch; readonly to: number }>();
    const resumed = this.#resumePoint(setup);
    let result = resumed.result ?? experiment.initialResult(setup);
    let { completedCount } = resumed;
    let next = completedCount + 1;
    const onBatch = (from: number, to: number, batch: Batch): void => {
      outOfOrder.set(from, { batch, to });
      let isFinished = false;
      while (!isFinished) {
        const ready = outOfOrder.get(completedCount + 1);
        if (!ready) break;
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
      // If there are few jobs, use smaller batches so that every thread gets some.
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

  /** Returns the previous result, if it is valid for `setup`. */
  #resumePoint(setup: Setup): { readonly result: Result | null; readonly completedCount: number } {
    const { setup: previous, result, completedCount } = this.#state;
    const canResume = previous !== null && (this.#experiment.canResume?.(previous, setup) ?? false);
    // A result cannot be cut down to fewer jobs.
    return canResume && completedCount <= this.#experiment.jobCount(setup)
      ? { result, completedCount }
      : { result: null, completedCount: 0 };
  }

  /** Stops the experiment and keeps the partial result. */
  stop(): void {
    this.#terminateWorkers();
    this.#setState({ ...this.#state, isRunning: false, remainingMs: null });
  }

  /** Stops the experiment and discards the result. */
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

  /**
   * Stops with an error but keeps `setup`. A caller may restart the experiment whenever `setup`
   * differs from its own, so clearing it would cause an endless retry loop.
   */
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
    this.#changes.emit();
  }
}
