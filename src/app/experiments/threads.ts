import type { Thread, Threads } from '../../analysis/experiments/experiment.ts';

/** The browser's threads: one core is left to the page. */
export const browserThreads = (): Threads => ({
  thread: () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }) as Thread,
  count: Math.max(1, navigator.hardwareConcurrency - 1),
  now: () => performance.now(),
});
