import type { ThreadProvider, WorkerThread } from '../../analysis/experiments/experiment.ts';

/** Provides Web Workers for experiments, leaving one core free for the UI. */
export const browserWorkerThreads = (): ThreadProvider => ({
  spawn: () =>
    new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }) as WorkerThread,
  maxThreads: Math.max(1, navigator.hardwareConcurrency - 1),
  now: () => performance.now(),
});
