/**
 * The views of a run other than the cluster diagram: log, fleet, spacetime, metrics, compare and
 * lab. Each has its own folder and loads on demand. Every view has a picture and an equivalent
 * data table, which `view-table.tsx` renders. The `frame` folder holds the parts that the views
 * share, such as the canvas and the side panel.
 */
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

/**
 * Starts loading a view's code immediately. React would start only after rendering the newly
 * selected tab.
 */
export function prefetchView(tab: ViewTab): void {
  // Ignore load errors here, because the view reports them when it renders.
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

/**
 * Renders a view as a picture or a table, inside an error boundary so that a failure does not
 * affect the rest of the page.
 */
export function ViewContent({ tab }: { readonly tab: ViewTab }) {
  const { api } = usePage();
  const asTable = useAppState((state) => state.asTable);
  // A link can open this view directly, without ever mounting the cluster diagram that normally
  // signals readiness.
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
