import { Lazy } from '../../engine/lazy.ts';

/**
 * The rules that run queries on a replica. They are loaded lazily because the landing page's
 * workload only writes.
 */
export const lazyReplicaQueries = new Lazy<typeof import('./replica-sessions.ts')>();
