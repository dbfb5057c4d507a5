import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { countIssuedLsns } from '../components/issued-lsns.ts';
import { groupRepairs } from '../components/repair-outlook.ts';
import type { RemedyAction } from './condition.ts';
import { isSegmentDataIntact } from './reachability.ts';

/** Returns the group's segments whose data is lost, and whose replacement could start and finish. */
export const replaceableSegments = (view: ClusterView, group: GroupView): readonly SegmentView[] =>
  groupRepairs(view, group).flatMap(({ segment, replacement, obstacle }) =>
    replacement || obstacle || isSegmentDataIntact(view, segment) ? [] : segment,
  );

export const suggestSegmentReplacement = ({ id, host }: SegmentView): RemedyAction => ({
  act: { op: 'replace', target: id, reason: 'suspected' },
  target: host,
});

/**
 * Returns the progress of the group's most advanced repair, in percent, or null if there is none.
 * Repairs that cannot finish are ignored.
 */
export function repairProgressPercent(view: ClusterView, group: GroupView): number | null {
  const percents = groupRepairs(view, group).flatMap(({ copy, obstacle }) =>
    copy && !obstacle ? copy.percent : [],
  );
  return percents.length > 0 ? Math.max(...percents) : null;
}

/**
 * Returns the number of redo records that a restored volume would lack. It counts from the object
 * store's LSN, because a destroyed segment forgets what it has uploaded. A restore cuts all groups
 * at that LSN, so it counts the records of all groups.
 */
export function countRecordsNotBackedUp({ volume, groups, store }: ClusterView): number {
  // A recovering writer finds the groups' tails before it allocates an LSN.
  const latest = Math.max(volume.allocated, ...groups.map(({ tail }) => tail));
  return store ? countIssuedLsns(volume.ranges, store.backedUpTo, latest) : 0;
}

/**
 * Suggests restoring a new volume from the backup. Returns null if there is no backup or a volume
 * has already been restored.
 */
export const suggestBackupRestore = ({ store, restored }: ClusterView): RemedyAction | null =>
  store && !restored
    ? {
        act: { op: 'restore-volume', toUs: store.restorableToUs },
        target: 'S3',
      }
    : null;
