import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { nodeStatusInCluster } from './empty-nodes.ts';
import type { NodeOrInstanceView, NodeStatus } from './nodes.ts';
import { laggingSegments } from './segment-lag.ts';

/** Returns a node's status, taking into account whether any of its segments is catching up. */
export const nodeStatusWithSegments = (view: ClusterView, node: NodeOrInstanceView): NodeStatus =>
  nodeStatusInCluster(
    view,
    node,
    view.groups.some((group) => laggingSegments(group).some(({ host }) => host === node.id)),
  );
