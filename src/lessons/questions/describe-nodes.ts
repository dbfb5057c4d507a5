import {
  isNodeReachable,
  type NodeOrInstanceView,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { capitalize, formatList } from '../../text/format.ts';

export const nodeDisplayName = (id: string): string => (id === 'W' ? 'the writer' : id);

/** For screen readers: the state of each node or instance that is not responding, then the rest in one list. */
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
