import {
  isNodeReachable,
  type NodeOrInstanceView,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { capitalize, formatList } from '../../text/format.ts';

export const nodeDisplayName = (id: string): string => (id === 'W' ? 'the writer' : id);

/**
 * Returns a summary for screen readers: the status of each unreachable node or instance, then a
 * list of those that are running.
 */
export function describeNodeStatuses(nodes: readonly NodeOrInstanceView[]): string {
  const isReplaced = nodes.some(
    (each) => 'role' in each && each.role === 'writer' && each.id !== 'W',
  );
  const nameOf = ({ id }: NodeOrInstanceView): string =>
    id === 'W' && isReplaced ? 'the old writer' : nodeDisplayName(id);
  const up = nodes.filter(isNodeReachable).map(nameOf);
  const downTexts = nodes
    .filter((node) => !isNodeReachable(node))
    .map((node) => `${capitalize(nameOf(node))}: ${nodeStatus(node).label}.`);
  return [...downTexts, ...(up.length > 0 ? [`Running: ${formatList(up)}.`] : [])].join(' ');
}
