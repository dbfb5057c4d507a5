import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';

type GroupHealth = Pick<GroupView, 'readsOk' | 'writesOk' | 'healthy'>;

/**
 * Scores a group's health, where lower is worse. The read quorum has the most weight, then the
 * write quorum, then the number of healthy segments.
 */
const groupHealthScore = ({ readsOk, writesOk, healthy }: GroupHealth): number =>
  (readsOk ? 200 : 0) + (writesOk ? 100 : 0) + healthy;

/**
 * Returns the least healthy protection group, which determines the health of the whole volume. Ties
 * go to the first group.
 */
export function findLeastHealthyGroup<Group extends GroupHealth>(view: {
  readonly groups: readonly Group[];
}): Group | null {
  let worst: Group | null = null;
  for (const group of view.groups) {
    if (worst === null || groupHealthScore(group) < groupHealthScore(worst)) worst = group;
  }
  return worst;
}

/**
 * Returns the protection group of the most recently sent redo record, or null if none has been
 * sent.
 */
export function lastWrittenGroupId(view: ClusterView): GroupId | null {
  let newest: { readonly id: GroupId; readonly lsn: number } | null = null;
  for (const { id, meter } of view.groups)
    if (meter !== null && (newest === null || meter.lsn > newest.lsn))
      newest = { id, lsn: meter.lsn };
  return newest?.id ?? null;
}

export const hostOf = ({ segments }: GroupView, segment: string): string =>
  segments.find(({ id }) => id === segment)?.host ?? segment;
