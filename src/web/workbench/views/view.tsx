import { useEffect } from 'react';
import type { ViewTab } from '../../../app/store/views.ts';
import { useAppState, usePage } from '../hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { RegionErrorBoundary } from '../kit/region-boundary.tsx';
import styles from './view.module.css';

const VIEW_LOADERS = {
  log: async () => (await import('./log/log-view.tsx')).LogView,
  fleet: async () => (await import('./fleet/fleet-view.tsx')).FleetView,
  spacetime: async () => (await import('./spacetime/spacetime-view.tsx')).SpacetimeView,
  metrics: async () => (await import('./metrics/metrics-view.tsx')).MetricsView,
  compare: async () => (await import('./compare/compare-view.tsx')).CompareView,
  lab: async () => (await import('./lab/lab-view.tsx')).LabView,
} as const;

/** Asks for a view's code without waiting for React, which would only once the tab has lit up. */
export function prefetchView(tab: ViewTab): void {
  // The view itself says that it could not be loaded.
  if (tab !== 'cluster') VIEW_LOADERS[tab]().catch(() => {});
}

const Placeholder = () => <div className={styles['placeholder']} aria-busy />;

const PICTURES_BY_VIEW = {
  cluster: Placeholder,
  log: lazyComponent(VIEW_LOADERS.log, Placeholder),
  fleet: lazyComponent(VIEW_LOADERS.fleet, Placeholder),
  spacetime: lazyComponent(VIEW_LOADERS.spacetime, Placeholder),
  metrics: lazyComponent(VIEW_LOADERS.metrics, Placeholder),
  compare: lazyComponent(VIEW_LOADERS.compare, Placeholder),
  lab: lazyComponent(VIEW_LOADERS.lab, Placeholder),
} as const;

const ViewTable = lazyComponent<{ readonly tab: ViewTab }>(
  async () => (await import('./view-table.tsx')).ViewTable,
  Placeholder,
);

/** One way to look at the run: its picture, or the same as a table. What fails in it leaves the rest alone. */
export function ViewContent({ tab }: { readonly tab: ViewTab }) {
  const { api } = usePage();
  const asTable = useAppState((state) => state.asTable);
  // A link may lead here without ever showing the stage.
  useEffect(() => api.setReady(), [api]);
  const Picture = PICTURES_BY_VIEW[tab];
  return (
    <div className={styles['view']} key={`${tab} ${asTable}`}>
      <RegionErrorBoundary name="View">
        {asTable ? <ViewTable tab={tab} /> : <Picture />}
      </RegionErrorBoundary>
    </div>
  );
}
