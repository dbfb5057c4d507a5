import type { ViewTab } from '../../../app/store/views.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import styles from './view.module.css';

const Placeholder = () => <div className={styles['placeholder']} aria-busy />;

const TABLES_BY_VIEW = {
  cluster: lazyComponent(
    async () => (await import('./cluster-table.tsx')).ClusterTable,
    Placeholder,
  ),
  log: lazyComponent(async () => (await import('./log/log-table.tsx')).LogTable, Placeholder),
  fleet: lazyComponent(
    async () => (await import('./fleet/fleet-table.tsx')).FleetTable,
    Placeholder,
  ),
  spacetime: lazyComponent(
    async () => (await import('./spacetime/spacetime-table.tsx')).SpacetimeTable,
    Placeholder,
  ),
  metrics: lazyComponent(
    async () => (await import('./metrics/metrics-table.tsx')).MetricsTable,
    Placeholder,
  ),
  compare: lazyComponent(
    async () => (await import('./compare/compare-table.tsx')).CompareTable,
    Placeholder,
  ),
  lab: lazyComponent(async () => (await import('./lab/lab-view.tsx')).LabTable, Placeholder),
} as const;

/** Renders the table version of a view. */
export function ViewTable({ tab }: { readonly tab: ViewTab }) {
  const Table = TABLES_BY_VIEW[tab];
  return <Table />;
}
