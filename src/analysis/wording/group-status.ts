import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { isActiveWriter } from '../../status/components/nodes.ts';

/** Describes one protection group. Whether writes continue depends on more, and is for the diagnosis to say. */
export function groupStatusText(
  view: ClusterView,
  { readsOk, writesOk, health }: GroupView,
): string {
  if (!writesOk) return readsOk ? 'writes blocked' : 'writes blocked, data at risk';
  if (!view.instances.some(isActiveWriter)) return 'write quorum intact, no writer';
  return health === 'writes continue' ? 'write quorum intact' : 'writes blocked by a partition';
}
