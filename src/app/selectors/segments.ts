import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import { segmentStatus } from '../../status/components/segments.ts';

/** Returns a segment's status label, with the percentage copied if the segment is hydrating. */
export function segmentStatusText(view: ClusterView, segment: SegmentView): string {
  const { label } = segmentStatus(view, segment);
  return segment.percent === null ? label : `${label}, ${segment.percent}%`;
}

export function findSegment(view: ClusterView, id: string): SegmentView | undefined {
  const group = view.groups[Number(id.slice(0, id.indexOf('/')))];
  return group?.segments.find((segment) => segment.id === id);
}

export const findSegments = (
  view: ClusterView,
  ids: readonly SegmentId[],
): readonly SegmentView[] => ids.flatMap((id) => findSegment(view, id) ?? []);
