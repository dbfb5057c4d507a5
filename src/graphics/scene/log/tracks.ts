import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../drawing/view-types.ts';

/**
 * One row of the log view. It shows one segment or, if several groups are displayed, the segments
 * in the same slot of each group.
 */
export interface LogTrack {
  readonly name: string;
  readonly az: string;
  /** The track's segment, or null if the track combines several groups. */
  readonly segment: SegmentView | null;
  /** Returns the segment that holds a group's records on this track. */
  segmentOf(group: number): SegmentView | undefined;
}

/** Builds the tracks for one group or for all groups, ordered by slot and therefore by AZ. */
export function buildLogTracks(groups: readonly GroupView[]): readonly LogTrack[] {
  const [first] = groups;
  const segments = (first?.segments ?? []).toSorted((a, b) => (a.slot < b.slot ? -1 : 1));
  if (groups.length === 1)
    return segments.map((segment) => ({
      name: segment.host,
      az: segment.az,
      segment,
      segmentOf: () => segment,
    }));
  const slots = new Map(segments.map(({ slot, az }) => [slot, az]));
  return [...slots].map(([slot, az]) => ({
    name: `${az} ${slot}`,
    az,
    segment: null,
    segmentOf: (group) => groups[group]?.segments.find((each) => each.slot === slot),
  }));
}

/** Returns, for each group, the segments that hold all of the group's records up to an LSN. */
export function segmentsCompleteTo(
  lsn: Lsn,
  groups: readonly GroupView[],
  entries: readonly RedoRecordHistory[],
): readonly (readonly SegmentView[])[] {
  const last = new Map<number, Lsn>();
  for (let i = entries.length - 1; i >= 0 && last.size < groups.length; i--) {
    const entry = entries[i];
    if (!entry || entry.annulled || last.has(entry.group)) continue;
    // For a record above `lsn`, use its backlink to the group's previous record. That previous
    // record may already have been evicted from `entries`.
    const groupLsn = entry.lsn > lsn ? entry.prevSegmentLsn : entry.lsn;
    if (groupLsn <= lsn && (groups.length > 1 || entry.group === groups[0]?.id))
      last.set(entry.group, groupLsn);
  }
  return groups.map(({ id, pgcl, segments }) => {
    const needed = last.get(id) ?? Math.min(pgcl, lsn);
    return segments.filter(({ scl }) => scl >= needed);
  });
}
