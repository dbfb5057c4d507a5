import type { ViewTab } from '../../../app/store/views.ts';
import { loadedLater } from '../kit/later.tsx';
import styles from './view.module.css';

const Placeholder = () => <div className={styles['room']} aria-busy />;

const TABLES = {
  cluster: loadedLater(async () => (await import('./cluster-table.tsx')).ClusterTable, Placeholder),
  log: loadedLater(async () => (await import('./log/log-table.tsx')).LogTable, Placeholder),
  fleet: loadedLater(async () => (await import('./fleet/fleet-table.tsx')).FleetTable, Placeholder),
  spacetime: loadedLater(
    async () => (await import('./spacetime/spacetime-table.tsx')).SpacetimeTable,
    Placeholder,
  ),
  metrics: loadedLater(
    async () => (await import('./metrics/metrics-table.tsx')).MetricsTable,
    Placeholder,
  ),
  compare: loadedLater(
    async () => (await import('./compare/compare-table.tsx')).CompareTable,
    Placeholder,
  ),
  lab: loadedLater(async () => (await import('./lab/lab-view.tsx')).LabTable, Placeholder),
} as const;

/** What a view draws, as a table. */
export function ViewTable({ tab }: { readonly tab: ViewTab }) {
  const Table = TABLES[tab];
  return <Table />;
}
