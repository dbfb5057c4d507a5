import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type NodeOrInstanceView, type NodeStatus, nodeStatus } from './nodes.ts';
import { segmentStatus } from './segments.ts';

/**
 * True if a storage node is up, but has restarted without its data. It stays empty until a repair
 * gives it a segment, or until no group lists it any longer, which makes it a spare.
 */
export const isNodeEmpty = (view: ClusterView, node: NodeOrInstanceView): boolean =>
  'segments' in node &&
  node.segments.length === 0 &&
  view.groups.some(({ segments }) =>
    segments.some((each) => each.host === node.id && segmentStatus(view, each).name === 'empty'),
  );

/** Returns a node's status, which its own view cannot show to be “empty”. */
export const nodeStatusInCluster = (
  view: ClusterView,
  node: NodeOrInstanceView,
  isBehind = false,
): NodeStatus => nodeStatus(node, isBehind, isNodeEmpty(view, node));
