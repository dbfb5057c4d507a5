import { ascending } from 'd3-array';
import type { ClusterView, GroupView, HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import { hostsInZone } from '../../status/components/zones.ts';

/** One row of the log view, which is a storage node unless there are too many. */
export interface LogTrack {
  readonly name: string;
  readonly az: string;
  /** Null if the row stands for one of the six segments of every group, on whichever node. */
  readonly host: HostView | null;
  /** The row's segment, or null if several groups are displayed. */
  readonly segment: SegmentView | null;
  /** Returns the segment that holds a group's records in this row. */
  segmentOf(group: number): SegmentView | undefined;
}

const MAX_ROWS_PER_ZONE = 4;

function slotTracks(groups: readonly GroupView[]): readonly LogTrack[] {
  const slots = new Map(groups[0]?.segments.map(({ slot, az }) => [slot, az]));
  return [...slots]
    .sort(([a], [b]) => ascending(a, b))
    .map(([slot, az], k) => ({
      name: `Copy ${k + 1}`,
      az,
      host: null,
      segment: null,
      segmentOf: (group) => groups[group]?.segments.find((each) => each.slot === slot),
    }));
}

/** Builds a row for each node that has a segment of the groups, in the cluster picture's order. */
export function buildLogTracks(
  view: ClusterView,
  groups: readonly GroupView[],
): readonly LogTrack[] {
  const byHost = new Map(view.hosts.map(({ id }) => [id, new Map<number, SegmentView>()]));
  for (const { id, segments } of groups)
    for (const segment of segments) byHost.get(segment.host)?.set(id, segment);
  const zones = view.zones.map(({ az }) =>
    hostsInZone(view, az).flatMap((host): LogTrack[] => {
      const segments = byHost.get(host.id);
      if (!segments?.size) return [];
      const [segment = null] = groups.length === 1 ? segments.values() : [];
      return [{ name: host.id, az, host, segment, segmentOf: (group) => segments.get(group) }];
    }),
  );
  const isCrowded = groups.length > 1 && zones.some(({ length }) => length > MAX_ROWS_PER_ZONE);
  return isCrowded ? slotTracks(groups) : zones.flat();
}
