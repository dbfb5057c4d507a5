import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { countIssuedLsns } from '../components/issued-lsns.ts';
import { findHostView, isNodeReachable, isUp } from '../components/nodes.ts';
import type { RemedyAction } from './condition.ts';
import { isSegmentDataIntact } from './reachability.ts';

/**
 * True if the segment's zone has a running storage node that hosts no segment of this group and so
 * could host a replacement.
 */
const hasSpareHost = (
  { hosts }: ClusterView,
  { segments }: GroupView,
  { az }: SegmentView,
): boolean =>
  hosts.some(
    (host) => host.az === az && isUp(host) && !segments.some((segment) => segment.host === host.id),
  );

/**
 * Returns the group's segments whose data is lost, that are not already being replaced, and for
 * which a spare storage node exists.
 */
export const replaceableSegments = (view: ClusterView, group: GroupView): readonly SegmentView[] =>
  group.segments.filter(
    (segment) =>
      !isSegmentDataIntact(view, segment) &&
      group.places.some(
        ({ segment: id, struck, replacement }) => id === segment.id && !struck && !replacement,
      ) &&
      hasSpareHost(view, group, segment),
  );

export const suggestSegmentReplacement = ({ id, host }: SegmentView): RemedyAction => ({
  act: { op: 'replace', target: id, reason: 'suspected' },
  target: host,
});

/**
 * Returns the progress of the group's most advanced repair, in percent, or null if there is none.
 * Repairs on unreachable or partitioned nodes are ignored.
 */
export function repairProgressPercent(view: ClusterView, { places }: GroupView): number | null {
  const partitionedIds = [...view.hosts, ...view.instances].flatMap(({ cutFrom }) => cutFrom);
  const percents = places.flatMap(({ replacement }) => {
    const node = findHostView(view, replacement?.host ?? null);
    const isReachable = node && isNodeReachable(node) && !partitionedIds.includes(node.id);
    return replacement && isReachable ? [replacement.percent] : [];
  });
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
