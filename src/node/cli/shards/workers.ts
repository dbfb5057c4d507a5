import { fork } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import type {
  BatchRequest,
  ThreadProvider,
  WorkerThread,
} from '../../../analysis/lab/experiment.ts';
import { runExperimentBatch } from '../../../analysis/lab/experiments.ts';
import type { FuzzTask } from '../../../verify/fuzz/batch.ts';
import { FUZZ_EXPERIMENT } from '../fuzz-report.ts';

/** The hidden subcommand that starts the CLI as a worker process. */
export const WORKER_COMMAND = 'worker';

/**
 * How long to wait before reporting a worker's exit as a crash. Ctrl+C goes to every process in the
 * group, and this process may see the worker's exit before it handles its own signal.
 */
const CRASH_REPORT_DELAY_MS = 500;

/** The result of a batch request, and the CPU time that it took. */
export interface WorkerResult {
  readonly data: unknown;
  readonly cpuMs: number;
}

/** Runs batch requests from the parent process and sends back their results. */
export function serveWorkerRequests(): void {
  // Do not install signal handlers here. A busy worker could not run them, and Ctrl+C must end it
  // immediately.
  process.on('message', (request: BatchRequest) => {
    // The parent may have been killed in the meantime, so errors from sending are ignored.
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

/** Returns a `ThreadProvider` backed by up to `count` child processes. */
export const childProcessThreads = (count = availableParallelism()): ThreadProvider => ({
  spawn: () => {
    // Advanced serialization preserves `Map` objects, which JSON would not.
    const child = fork(process.argv[1] ?? '', [WORKER_COMMAND], { serialization: 'advanced' });
    let isActive = true;
    const thread: WorkerThread = {
      onmessage: null,
      onerror: null,
      // Sending fails only if the worker has exited, which the `exit` listener reports.
      postMessage: (request) => child.send(request, () => undefined),
      terminate: () => {
        isActive = false;
        child.kill();
      },
    };
    child.on('message', (result) => thread.onmessage?.(result as WorkerResult));
    child.on('exit', async (code, signal) => {
      if (isActive) await setTimeout(CRASH_REPORT_DELAY_MS);
      if (isActive) thread.onerror?.(code ?? signal);
    });
    return thread;
  },
  maxThreads: count,
  now: () => performance.now(),
});

/**
 * Runs requests on up to `threads.maxThreads` workers, and calls `onResult` with each result as it
 * arrives. No new request starts after `onResult` returns false. Returns the request during which a
 * worker crashed, or null.
 *
 * When `stop` is aborted, the workers are terminated and their unfinished requests are dropped.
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

/**
 * Sends a request to a worker and resolves to its result, or to null if the worker dies or `stop`
 * is aborted first.
 */
function sendRequest(thread: WorkerThread, request: BatchRequest, stop?: AbortSignal) {
  const { promise, resolve } = Promise.withResolvers<WorkerResult | null>();
  const abandon = (): void => resolve(null);
  stop?.addEventListener('abort', abandon);
  thread.onerror = abandon;
  thread.onmessage = (event) => resolve(event as WorkerResult);
  thread.postMessage(request);
  return promise.finally(() => stop?.removeEventListener('abort', abandon));
}
