import type { StallReport } from '../../scenario/links/stall-link.ts';

/**
 * A question that many runs answer together. It is divided into parts, which are numbered from 1 and can be carried out
 * anywhere, in any order. What came of them is put together in the order of their numbers: the answer is the same for
 * any number of threads, in the browser and in Node.
 */
export interface Experiment<Setup, Batch, Result> {
  readonly id: string;
  /** How many parts there are. */
  jobCount(setup: Setup): number;
  /** Carries out the parts from one to another, both included. Setup and batch are plain data: they travel. */
  runBatch(setup: Setup, from: number, to: number): Batch;
  /** What is known before anything has come. */
  initialResult(setup: Setup): Result;
  /** What is known with the next parts. It may not matter how many came at once. */
  merge(result: Result, batch: Batch): Result;
  /** Whether what came of one setup counts for the other as well: then only the parts that are missing are played. */
  canResume?(previous: Setup, setup: Setup): boolean;
  /** Whether the parts that are left can add nothing. */
  canStopEarly?(result: Result): boolean;
}

/** Some parts of an experiment, as a thread is asked for them. */
export interface BatchRequest {
  readonly experiment: string;
  readonly setup: unknown;
  readonly from: number;
  readonly to: number;
}

/** What is needed of a thread. */
export interface WorkerThread {
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onerror: ((event: unknown) => void) | null;
  postMessage(request: BatchRequest): void;
  terminate(): void;
}

/** Where experiments are carried out. */
export interface ThreadProvider {
  /** Begins a thread; throws when there can be none. */
  spawn(): WorkerThread;
  /** How many may run at once. */
  readonly maxThreads: number;
  /** The wall clock, in milliseconds. */
  now(): number;
}

/** What a thread returns in place of a batch when one of its runs stopped making progress. */
export interface StalledBatch {
  readonly stall: StallReport;
}

export const isStalledBatch = (batch: unknown): batch is StalledBatch =>
  typeof batch === 'object' && batch !== null && 'stall' in batch;
