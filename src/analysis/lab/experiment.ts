/**
 * The Lab's experiments, each of which answers a question by aggregating many simulation runs. This
 * file defines the `Experiment` interface and the protocol for worker threads.
 * `experiment-runner.ts` distributes batches of jobs to the threads and merges their results,
 * `experiments.ts` executes a batch inside a thread, and `experiment-query.ts` parses the settings
 * used in links and on the command line. Most subfolders implement one experiment; `checks` holds
 * the independent calculations that their results are compared with.
 */
import type { StallReport } from '../../scenario/links/stall-link.ts';

/**
 * A computation that is split into jobs, numbered from 1, which can run on any thread and in any
 * order. Their results are merged in job order, so the final result is the same for any number of
 * threads, in the browser and in Node.
 */
export interface Experiment<Setup, Batch, Result> {
  readonly id: string;
  jobCount(setup: Setup): number;
  /**
   * Runs jobs `from` through `to`, inclusive. The setup and the batch must be serializable, because
   * they are passed between threads.
   */
  runBatch(setup: Setup, from: number, to: number): Batch;
  /** Returns the result before any batch has been merged. */
  initialResult(setup: Setup): Result;
  /**
   * Returns `result` with the next batch added. The final result must not depend on how jobs were
   * grouped into batches.
   */
  merge(result: Result, batch: Batch): Result;
  /**
   * True if the result for `previous` is also valid for `setup`, so that only the missing jobs need
   * to run.
   */
  canResume?(previous: Setup, setup: Setup): boolean;
  /** True if the remaining jobs cannot change the result. */
  canStopEarly?(result: Result): boolean;
}

/** Asks a worker thread for jobs `from` through `to`. */
export interface BatchRequest {
  readonly experiment: string;
  readonly setup: unknown;
  readonly from: number;
  readonly to: number;
}

/** The subset of the `Worker` interface that the runner uses. */
export interface WorkerThread {
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onerror: ((event: unknown) => void) | null;
  postMessage(request: BatchRequest): void;
  terminate(): void;
}

/** Supplies the threads and the clock that experiments run with. */
export interface ThreadProvider {
  /** Starts a worker thread. Throws if threads are unavailable. */
  spawn(): WorkerThread;
  readonly maxThreads: number;
  /** Returns the wall-clock time in milliseconds. */
  now(): number;
}

/**
 * The response that a worker thread sends instead of a batch when one of its runs stopped making
 * progress.
 */
export interface StalledBatch {
  readonly stall: StallReport;
}

export const isStalledBatch = (batch: unknown): batch is StalledBatch =>
  typeof batch === 'object' && batch !== null && 'stall' in batch;
