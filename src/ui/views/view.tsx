import { useEffect } from 'react';
import type { ViewTab } from '../../store/slices/views.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';
import { RegionBoundary } from '../kit/region-boundary.tsx';
import styles from './view.module.css';

const CODE = {
  log: () => import('./log/log-view.tsx'),
  fleet: () => import('./fleet/fleet-view.tsx'),
  spacetime: () => import('./spacetime/spacetime-view.tsx'),
  metrics: () => import('./metrics/metrics-view.tsx'),
  compare: () => import('./compare/compare-view.tsx'),
  lab: () => import('./lab/lab-view.tsx'),
} as const;

/** Asks for a view's code without waiting for React, which would only once the tab has lit up. */
export function fetchView(tab: ViewTab): void {
  // The view itself says that it could not be loaded.
  if (tab !== 'cluster') CODE[tab]().catch(() => {});
}

const Room = () => <div className={styles['room']} aria-busy />;
const ClusterTable = loadedLater(
  async () => (await import('./cluster-table.tsx')).ClusterTable,
  Room,
);
const LogView = loadedLater(async () => (await CODE.log()).LogView, Room);
const LogTable = loadedLater(async () => (await import('./log/log-table.tsx')).LogTable, Room);
const FleetView = loadedLater(async () => (await CODE.fleet()).FleetView, Room);
const FleetTable = loadedLater(
  async () => (await import('./fleet/fleet-table.tsx')).FleetTable,
  Room,
);
const SpacetimeView = loadedLater(async () => (await CODE.spacetime()).SpacetimeView, Room);
const SpacetimeTable = loadedLater(
  async () => (await import('./spacetime/spacetime-table.tsx')).SpacetimeTable,
  Room,
);
const MetricsView = loadedLater(async () => (await CODE.metrics()).MetricsView, Room);
const MetricsTable = loadedLater(
  async () => (await import('./metrics/metrics-table.tsx')).MetricsTable,
  Room,
);
const CompareView = loadedLater(async () => (await CODE.compare()).CompareView, Room);
const CompareTable = loadedLater(
  async () => (await import('./compare/compare-table.tsx')).CompareTable,
  Room,
);
const LabView = loadedLater(async () => (await CODE.lab()).LabView, Room);
const LabTable = loadedLater(async () => (await CODE.lab()).LabTable, Room);

const PICTURES = {
  cluster: Room,
  log: LogView,
  fleet: FleetView,
  spacetime: SpacetimeView,
  metrics: MetricsView,
  compare: CompareView,
  lab: LabView,
} as const;
const TABLES = {
  cluster: ClusterTable,
  log: LogTable,
  fleet: FleetTable,
  spacetime: SpacetimeTable,
  metrics: MetricsTable,
  compare: CompareTable,
  lab: LabTable,
} as const;

/** One way to look at the run: its picture, or the same as a table. What fails in it leaves the rest alone. */
export function View({ tab }: { readonly tab: ViewTab }) {
  const { api } = usePage();
  const asTable = useApp((state) => state.asTable);
  // A link may lead here without ever showing the stage.
  useEffect(() => api.setReady(), [api]);
  const Shown = (asTable ? TABLES : PICTURES)[tab];
  return (
    <div className={styles['view']} key={`${tab} ${asTable}`}>
      <RegionBoundary name="View">
        <Shown />
      </RegionBoundary>
    </div>
  );
}
