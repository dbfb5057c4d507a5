import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { isActiveWriter } from './nodes.ts';

/** What a group's health means for writes now. A group with a write quorum still needs a writer. */
export function groupStatusText(view: ClusterView, { readsOk, writesOk }: GroupView): string {
  if (writesOk)
    return view.instances.some(isActiveWriter)
      ? 'writes continue'
      : 'write quorum intact, no writer';
  return readsOk ? 'writes blocked' : 'writes blocked, data at risk';
}

type GroupHealth = Pick<GroupView, 'readsOk' | 'writesOk' | 'healthy'>;

/** The less, the worse: the read quorum counts most, then the write quorum, then copies. */
export const groupHealthScore = ({ readsOk, writesOk, healthy }: GroupHealth): number =>
  (readsOk ? 200 : 0) + (writesOk ? 100 : 0) + healthy;

/** The protection group that is worst off: the volume is as healthy as that one. The first of equals. */
export function minHealthyGroup(view: ClusterView): GroupView | null {
  let worst: GroupView | null = null;
  for (const group of view.groups) {
    if (worst === null || groupHealthScore(group) < groupHealthScore(worst)) worst = group;
  }
  return worst;
}

/** The group of the newest record that has been sent; null before the first. */
export function lastWrittenGroupId(view: ClusterView): GroupId | null {
  let newest: { readonly id: GroupId; readonly lsn: number } | null = null;
  for (const { id, meter } of view.groups)
    if (meter !== null && (newest === null || meter.lsn > newest.lsn))
      newest = { id, lsn: meter.lsn };
  return newest?.id ?? null;
}
