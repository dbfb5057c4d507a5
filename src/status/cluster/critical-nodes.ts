import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { memoizeByGroup } from '../components/group-memo.ts';
import { connectedWriter } from './group-copies.ts';
import { countShortfall, reachableSegments } from './reachability.ts';

function findCriticalNodes(view: ClusterView, group: GroupView): readonly string[] {
  const reachable = reachableSegments(view, group, connectedWriter(view));
  if (countShortfall(group, reachable) > 0) return [];
  const without = (node: string) => reachable.filter(({ host }) => host !== node);
  return reachable
    .map(({ host }) => host)
    .filter((node) => countShortfall(group, without(node)) > 0);
}

/** Returns the storage nodes whose death would cost a group the quorum that it still has. */
export const criticalNodesOf = memoizeByGroup(
  findCriticalNodes,
  (view) => connectedWriter(view)?.id,
);
