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
 * Returns the number of the group's redo records that are not in the backup yet, and that a
 * restored volume would lack.
 */
export function countRecordsNotBackedUp(
  { volume }: ClusterView,
  { segments, tail }: GroupView,
): number {
  const backedUpTo = Math.max(...segments.map((segment) => segment.backedUpTo));
  return countIssuedLsns(volume.ranges, backedUpTo, tail);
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
