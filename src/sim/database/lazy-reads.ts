import { Lazy } from '../engine/lazy.ts';

/** Read-only statements. They are loaded lazily because the landing page's workload only writes. */
export const lazyReads = new Lazy<typeof import('./transactions/session-read.ts')>();
