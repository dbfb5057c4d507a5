import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findBlockedCount } from '../../status/cluster/status-group.ts';
import { currentWriter, isNodeReachable } from '../../status/components/nodes.ts';

/** True if the writer is reachable, and reaches a write quorum in every protection group. */
export function canWrite(view: ClusterView): boolean {
  const writer = currentWriter(view);
  return writer !== undefined && isNodeReachable(writer) && !findBlockedCount(view);
}

export const isQueryPending = ({ clients }: ClusterView): boolean =>
  clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);
