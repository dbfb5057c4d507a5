import { fork } from 'node:child_process';
import { availableParallelism } from 'node:os';
import type {
  BatchRequest,
  ThreadProvider,
  WorkerThread,
} from '../../../analysis/experiments/experiment.ts';
import { runExperimentBatch } from '../../../analysis/experiments/experiments.ts';
import type { FuzzTask } from '../../../verify/fuzz/batch.ts';
import { FUZZ_EXPERIMENT } from '../fuzz-report.ts';

/** The word that makes this program one of several that work for another. */
export const WORKER_COMMAND = 'worker';

/** What came of an order, and the processor time that it took. */
export interface WorkerResult {
  readonly data: unknown;
  readonly cpuMs: number;
}

/** Carries out orders for whoever sends them. */
export function serveWorkerRequests(): void {
  // No signal handlers: a busy worker could not run them, and Ctrl+C has to end it at once.
  process.on('message', (request: BatchRequest) => {
    // Whoever asked may have been killed meanwhile: then nobody wants to know.
    process.send?.(runBatchInProcess(request), () => undefined);
  });
}

export function runBatchInProcess(request: BatchRequest): WorkerResult {
  const { experiment, setup, from, to } = request;
  const before = process.cpuUsage();
  const data =
    experiment === FUZZ_EXPERIMENT.id
      ? FUZZ_EXPERIMENT.runBatch(setup as FuzzTask, from, to)
      : runExperimentBatch(request);
  const { user, system } = process.cpuUsage(before);
  return { data, cpuMs: Math.round((user + system) / 1_000) };
}

/** Processes of their own: so many, or one for each core. */
export const childProcessThreads = (count: number | null = null): ThreadProvider => ({
  spawn: () => {
    // Maps travel as they are.
    const child = fork(process.argv[1] ?? '', [WORKER_COMMAND], { serialization: 'advanced' });
    let isActive = true;
    const thread: WorkerThread = {
      onmessage: null,
      onerror: null,
      postMessage: (request) => child.send(request),
      terminate: () => {
        isActive = false;
        child.kill();
      },
    };
    child.on('message', (result) => thread.onmessage?.(result as WorkerResult));
    child.on('exit', (code, signal) => {
      if (isActive) thread.onerror?.(code ?? signal);
    });
    return thread;
  },
  maxThreads: count ?? availableParallelism(),
  now: () => performance.now(),
});

/**
 * Has orders carried out by as many processes as there may be. `onResult` is given what came of each as soon as it has come,
 * and no more is begun once it answers false. Answers with the order that a process died of, or null.
 * When `stop` is aborted, the processes are terminated and their unfinished orders are dropped.
 */
export async function runBatchesInParallel(
  requests: Iterable<BatchRequest>,
  threads: ThreadProvider,
  onResult: (result: WorkerResult, request: BatchRequest) => boolean,
  stop?: AbortSignal,
): Promise<BatchRequest | null> {
  const pending = requests[Symbol.iterator]();
  let shouldContinue = true;
  let crashedRequest: BatchRequest | null = null;
  const runWorker = async (): Promise<void> => {
    let thread: WorkerThread | null = null;
    while (shouldContinue && !stop?.aborted) {
      const { value: request, done: isExhausted } = pending.next();
      if (isExhausted) break;
      thread ??= threads.spawn();
      const result = await sendRequest(thread, request, stop);
      if (result === null) crashedRequest = request;
      shouldContinue = result !== null && onResult(result, request) && shouldContinue;
    }
    thread?.terminate();
  };
  await Promise.all(Array.from({ length: threads.maxThreads }, runWorker));
  return stop?.aborted ? null : crashedRequest;
}

/** A thread's answer; null when it dies or `stop` is aborted first. */
const sendRequest = (
  thread: WorkerThread,
  request: BatchRequest,
  stop?: AbortSignal,
): Promise<WorkerResult | null> =>
  new Promise((resolve) => {
    const finish = (result: WorkerResult | null): void => {
      stop?.removeEventListener('abort', abandon);
      resolve(result);
    };
    const abandon = (): void => finish(null);
    stop?.addEventListener('abort', abandon);
    thread.onerror = abandon;
    thread.onmessage = (event) => finish(event as WorkerResult);
    thread.postMessage(request);
  });
