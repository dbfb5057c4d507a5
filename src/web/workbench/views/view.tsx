import { useEffect } from 'react';
import type { ViewTab } from '../../../app/store/views.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';
import { RegionBoundary } from '../kit/region-boundary.tsx';
import styles from './view.module.css';

const CODE = {
  log: async () => (await import('./log/log-view.tsx')).LogView,
  fleet: async () => (await import('./fleet/fleet-view.tsx')).FleetView,
  spacetime: async () => (await import('./spacetime/spacetime-view.tsx')).SpacetimeView,
  metrics: async () => (await import('./metrics/metrics-view.tsx')).MetricsView,
  compare: async () => (await import('./compare/compare-view.tsx')).CompareView,
  lab: async () => (await import('./lab/lab-view.tsx')).LabView,
} as const;

/** Asks for a view's code without waiting for React, which would only once the tab has lit up. */
export function fetchView(tab: ViewTab): void {
  // The view itself says that it could not be loaded.
  if (tab !== 'cluster') CODE[tab]().catch(() => {});
}

const Placeholder = () => <div className={styles['room']} aria-busy />;

const PICTURES = {
  cluster: Placeholder,
  log: loadedLater(CODE.log, Placeholder),
  fleet: loadedLater(CODE.fleet, Placeholder),
  spacetime: loadedLater(CODE.spacetime, Placeholder),
  metrics: loadedLater(CODE.metrics, Placeholder),
  compare: loadedLater(CODE.compare, Placeholder),
  lab: loadedLater(CODE.lab, Placeholder),
} as const;

const ViewTable = loadedLater<{ readonly tab: ViewTab }>(
  async () => (await import('./view-table.tsx')).ViewTable,
  Placeholder,
);

/** One way to look at the run: its picture, or the same as a table. What fails in it leaves the rest alone. */
export function View({ tab }: { readonly tab: ViewTab }) {
  const { api } = usePage();
  const asTable = useApp((state) => state.asTable);
  // A link may lead here without ever showing the stage.
  useEffect(() => api.setReady(), [api]);
  const Picture = PICTURES[tab];
  return (
    <div className={styles['view']} key={`${tab} ${asTable}`}>
      <RegionBoundary name="View">{asTable ? <ViewTable tab={tab} /> : <Picture />}</RegionBoundary>
    </div>
  );
}
