import type { ClusterView, GroupView } from '../sim/aurora/view/view.ts';
import { isActiveWriter } from '../status/components/nodes.ts';

/**
 * Describes what a protection group's health means for writes. Even with a write quorum, writes
 * continue only if there is a writer.
 */
export function groupStatusText(
  view: ClusterView,
  { readsOk, writesOk, health }: GroupView,
): string {
  if (!writesOk) return readsOk ? 'writes blocked' : 'writes blocked, data at risk';
  const writer = view.instances.find(isActiveWriter);
  if (!writer) return 'write quorum intact, no writer';
  if (health !== 'writes continue') return 'writes blocked by a partition';
  return writer.blockingLock ? 'write quorum intact, row locked' : health;
}
