import { useClusterView } from '../hooks/page.ts';
import { clusterTableRows } from './cluster-rows.ts';
import { DataTable } from './frame/data-table.tsx';

/** The stage as a table: every storage node and what it holds. */
export function ClusterTable() {
  const view = useClusterView();
  if (!view) return null;
  return (
    <DataTable
      caption="Storage nodes and their segments (simulated)."
      headers={['Storage node', 'AZ', 'State', 'Segments', 'Disk queue']}
      rows={clusterTableRows(view)}
    />
  );
}
