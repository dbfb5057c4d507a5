import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable, isUp } from '../components/nodes.ts';
import { isSegmentDataIntact } from './reachability.ts';
import type { SuggestedAction } from './suggested-actions.ts';

/** Machines of its zone that could carry a new copy in the place of one. */
const hasSpareHost = (
  { hosts }: ClusterView,
  { segments }: GroupView,
  { az }: SegmentView,
): boolean =>
  hosts.some(
    (host) => host.az === az && isUp(host) && !segments.some((segment) => segment.host === host.id),
  );

/** Copies that nobody has any more, and that another machine could have anew. */
export const replaceableSegments = (view: ClusterView, group: GroupView): readonly SegmentView[] =>
  group.segments.filter(
    (segment) =>
      !isSegmentDataIntact(view, segment) &&
      group.places.some(
        ({ segment: id, struck, replacement }) => id === segment.id && !struck && !replacement,
      ) &&
      hasSpareHost(view, group, segment),
  );

export const suggestSegmentReplacement = ({ id, host }: SegmentView): SuggestedAction => ({
  label: `Replace the segment on ${host}`,
  act: { op: 'replace', target: id, reason: 'suspected' },
  target: host,
});

/** How full the fullest new copy of a group is whose machine hears those that have it; null without one. */
export function repairProgressPercent(view: ClusterView, { places }: GroupView): number | null {
  const partitionedIds = [...view.hosts, ...view.instances].flatMap(({ cutFrom }) => cutFrom);
  const percents = places.flatMap(({ replacement }) => {
    const node = findHostView(view, replacement?.host ?? null);
    const isReachable = node && isNodeReachable(node) && !partitionedIds.includes(node.id);
    return replacement && isReachable ? [replacement.percent] : [];
  });
  return percents.length > 0 ? Math.max(...percents) : null;
}

/** Records that only copies have: a restored volume is without them. */
export function countRecordsNotBackedUp({ segments, tail }: GroupView): number {
  return Math.max(0, tail - Math.max(...segments.map(({ backedUpTo }) => backedUpTo)));
}

/** A new volume of what the backup has; null where there is none, or one was made. */
export const suggestBackupRestore = ({ store, restored }: ClusterView): SuggestedAction | null =>
  store && !restored
    ? {
        label: 'Restore from backup',
        act: { op: 'restore-volume', toUs: store.restorableToUs },
        target: 'S3',
      }
    : null;
