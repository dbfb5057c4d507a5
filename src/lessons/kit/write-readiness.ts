import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findBlockedCount } from '../../status/cluster/status-group.ts';
import { reachableWriter } from '../../status/components/nodes.ts';

/** True if the writer is reachable, and reaches a write quorum in every protection group. */
export const canWrite = (view: ClusterView): boolean =>
  reachableWriter(view) !== undefined && !findBlockedCount(view);

export const isQueryPending = ({ clients }: ClusterView): boolean =>
  clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);
