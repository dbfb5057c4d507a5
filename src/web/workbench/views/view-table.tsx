import type { ViewTab } from '../../../app/store/views.ts';
import { loadedLater } from '../kit/later.tsx';
import styles from './view.module.css';

const Room = () => <div className={styles['room']} aria-busy />;

const TABLES = {
  cluster: loadedLater(async () => (await import('./cluster-table.tsx')).ClusterTable, Room),
  log: loadedLater(async () => (await import('./log/log-table.tsx')).LogTable, Room),
  fleet: loadedLater(async () => (await import('./fleet/fleet-table.tsx')).FleetTable, Room),
  spacetime: loadedLater(
    async () => (await import('./spacetime/spacetime-table.tsx')).SpacetimeTable,
    Room,
  ),
  metrics: loadedLater(
    async () => (await import('./metrics/metrics-table.tsx')).MetricsTable,
    Room,
  ),
  compare: loadedLater(
    async () => (await import('./compare/compare-table.tsx')).CompareTable,
    Room,
  ),
  lab: loadedLater(async () => (await import('./lab/lab-view.tsx')).LabTable, Room),
} as const;

/** What a view draws, as a table. */
export function ViewTable({ tab }: { readonly tab: ViewTab }) {
  const Table = TABLES[tab];
  return <Table />;
}
