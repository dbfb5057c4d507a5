import { fork } from 'node:child_process';
import { availableParallelism } from 'node:os';
import type {
  BatchRequest,
  ThreadProvider,
  WorkerThread,
} from '../../../analysis/experiments/experiment.ts';
import { runExperimentBatch } from '../../../analysis/experiments/experiments.ts';
import type { FuzzTask } from '../../../verify/fuzz/batch.ts';
import { FUZZ } from '../fuzz-report.ts';

/** The word that makes this program one of several that work for another. */
export const WORKER = 'worker';

/** What came of an order, and the processor time that it took. */
export interface Done {
  readonly data: unknown;
  readonly cpuMs: number;
}

/** Carries out orders for whoever sends them. */
export function work(): void {
  // No signal handlers: a busy worker could not run them, and Ctrl+C has to end it at once.
  process.on('message', (order: BatchRequest) => {
    // Whoever asked may have been killed meanwhile: then nobody wants to know.
    process.send?.(doneHere(order), () => undefined);
  });
}

export function doneHere(order: BatchRequest): Done {
  const { experiment, setup, from, to } = order;
  const before = process.cpuUsage();
  const data =
    experiment === FUZZ.id ? FUZZ.runBatch(setup as FuzzTask, from, to) : runExperimentBatch(order);
  const { user, system } = process.cpuUsage(before);
  return { data, cpuMs: Math.round((user + system) / 1_000) };
}

/** Processes of their own: so many, or one for each core. */
export const nodeThreads = (count: number | null = null): ThreadProvider => ({
  spawn: () => {
    // Maps travel as they are.
    const child = fork(process.argv[1] ?? '', [WORKER], { serialization: 'advanced' });
    let isActive = true;
    const thread: WorkerThread = {
      onmessage: null,
      onerror: null,
      postMessage: (order) => child.send(order),
      terminate: () => {
        isActive = false;
        child.kill();
      },
    };
    child.on('message', (done) => thread.onmessage?.(done as Done));
    child.on('exit', (code, signal) => {
      if (isActive) thread.onerror?.(code ?? signal);
    });
    return thread;
  },
  maxThreads: count ?? availableParallelism(),
  now: () => performance.now(),
});

/**
 * Has orders carried out by as many processes as there may be. `take` is given what came of each as soon as it has come,
 * and no more is begun once it answers false. Answers with the order that a process died of, or null.
 * When `stop` is aborted, the processes are terminated and their unfinished orders are dropped.
 */
export async function carriedOut(
  orders: Iterable<BatchRequest>,
  threads: ThreadProvider,
  take: (done: Done, order: BatchRequest) => boolean,
  stop?: AbortSignal,
): Promise<BatchRequest | null> {
  const left = orders[Symbol.iterator]();
  let goesOn = true;
  let fatal: BatchRequest | null = null;
  const one = async (): Promise<void> => {
    let thread: WorkerThread | null = null;
    while (goesOn && !stop?.aborted) {
      const { value: order, done: isOver } = left.next();
      if (isOver) break;
      thread ??= threads.spawn();
      const done = await sendRequest(thread, order, stop);
      if (done === null) fatal = order;
      goesOn = done !== null && take(done, order) && goesOn;
    }
    thread?.terminate();
  };
  await Promise.all(Array.from({ length: threads.maxThreads }, one));
  return stop?.aborted ? null : fatal;
}

/** A thread's answer; null when it dies or `stop` is aborted first. */
const sendRequest = (
  thread: WorkerThread,
  order: BatchRequest,
  stop?: AbortSignal,
): Promise<Done | null> =>
  new Promise((resolve) => {
    const finish = (done: Done | null): void => {
      stop?.removeEventListener('abort', abandon);
      resolve(done);
    };
    const abandon = (): void => finish(null);
    stop?.addEventListener('abort', abandon);
    thread.onerror = abandon;
    thread.onmessage = (event) => finish(event as Done);
    thread.postMessage(order);
  });
