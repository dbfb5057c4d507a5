import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findBlockedCount } from '../../status/cluster/status-group.ts';

/** Returns the group that stands for those without a quorum, and how many copies it lacks. */
export function findBlockedGroup(view: ClusterView) {
  const count = findBlockedCount(view);
  const group = count && view.groups[count.id];
  return group ? { group, shortfall: count.shortfall } : null;
}
