import { useView } from '../hooks/page.ts';
import { clusterRows } from './cluster-rows.ts';
import { DataTable } from './frame/data-table.tsx';

/** The stage as a table: every storage node and what it holds. */
export function ClusterTable() {
  const view = useView();
  if (!view) return null;
  return (
    <DataTable
      caption="Storage nodes and their segments (simulated)."
      heads={['Storage node', 'AZ', 'State', 'Segments', 'Disk queue']}
      rows={clusterRows(view)}
    />
  );
}
