import { Lazy } from '../engine/lazy.ts';

/** Read-only statements. They are loaded lazily because the landing page's workload only writes. */
export const lazyReads = new Lazy<
  Pick<typeof import('./reads/read.ts'), 'startRead' | 'stepRead'>
>();

/**
 * Query features that are loaded lazily, because the built-in workload only runs plain `SELECT *`
 * queries.
 */
export const lazyQueries = new Lazy<
  typeof import('./reads/result-plan.ts') &
    typeof import('./reads/explain.ts') &
    typeof import('./reads/visible-table.ts') &
    typeof import('./reads/set-expression.ts') &
    typeof import('./reads/show.ts') &
    typeof import('./reads/values.ts')
>();
