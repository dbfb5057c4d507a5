import { useClusterView } from '../../../kit/hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import { clusterTableRows } from './cluster-rows.ts';

/** The table version of the cluster diagram, listing every storage node and its segments. */
export function ClusterTable() {
  const view = useClusterView();
  if (!view) return null;
  return (
    <DataTable
      caption="Storage nodes and their copies (simulated)."
      headers={['Storage node', 'AZ', 'State', 'Copies', 'Disk queue']}
      rows={clusterTableRows(view)}
    />
  );
}
