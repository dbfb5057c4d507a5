import type { ThreadProvider, WorkerThread } from '../../analysis/lab/experiment.ts';
import type { ReplayWorker } from '../background/replay-thread.ts';
import { isSaveDataOn } from '../browser/save-data.ts';
import { spawnWorker } from './spawn-worker.ts';

/**
 * Returns null if the browser's Save-Data setting is on, because the worker would download a second
 * copy of the simulator.
 */
export const browserReplayWorker = (): (() => ReplayWorker) | null =>
  isSaveDataOn() ? null : () => spawnWorker() as ReplayWorker;

/** Provides Web Workers for experiments, leaving one core free for the UI. */
export const browserWorkerThreads = (): ThreadProvider => ({
  spawn: () => spawnWorker() as WorkerThread,
  maxThreads: Math.max(1, navigator.hardwareConcurrency - 1),
  now: () => performance.now(),
});
