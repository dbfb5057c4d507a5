import type { ClusterSource } from '../../analysis/cluster/options.ts';
import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import { assert } from '../../sim/engine/assert.ts';
import { segmentStatus } from '../../status/components/segments.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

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

export function groupOrFirst({ groups }: ClusterView, id?: GroupId | null): GroupView {
  const group = groups[id ?? 0] ?? groups[0];
  assert(group, 'the volume has a protection group');
  return group;
}

/** Returns what the picture reads at the playhead. */
export const playheadSource = (player: ReadonlyPlayer, group?: GroupId | null): ClusterSource => ({
  view: player.view(),
  group: groupOrFirst(player.view(), group),
  ...player.lifecycles(),
  eventsNewestFirst: () => player.eventsNewestFirst(),
  inspect: (read) => player.inspect(read),
});
