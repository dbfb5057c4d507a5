import { Lazy } from '../../engine/lazy.ts';

/**
 * Query features that are loaded lazily, because the built-in workload only runs plain `SELECT *`
 * queries.
 */
export const lazyQueries = new Lazy<
  typeof import('./result-plan.ts') &
    typeof import('./explain.ts') &
    typeof import('./visible-table.ts') &
    typeof import('./set-expression.ts') &
    typeof import('./show.ts') &
    typeof import('./values.ts')
>();
