import type { ThreadProvider, WorkerThread } from '../../analysis/experiments/experiment.ts';

/** The browser's threads: one core is left to the page. */
export const browserWorkerThreads = (): ThreadProvider => ({
  spawn: () =>
    new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }) as WorkerThread,
  maxThreads: Math.max(1, navigator.hardwareConcurrency - 1),
  now: () => performance.now(),
});
