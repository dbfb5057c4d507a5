/** The views that load on demand. The entry script uses this table too, so it imports nothing. */
export const VIEW_MODULES = {
  log: () => import('./log/log-view.tsx'),
  spacetime: () => import('./spacetime/spacetime-view.tsx'),
  metrics: () => import('./metrics/metrics-view.tsx'),
  compare: () => import('./compare/compare-view.tsx'),
  lab: () => import('./lab/lab-view.tsx'),
};
