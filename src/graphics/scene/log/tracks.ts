import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../drawing/view-types.ts';

/** One copy's log; of several groups, that of the copies in the same place of each. */
export interface LogTrack {
  readonly name: string;
  readonly az: string;
  /** The copy, where it is one. */
  readonly segment: SegmentView | null;
  /** Who keeps the records of a group on it. */
  segmentOf(group: number): SegmentView | undefined;
}

/** The rulers of one group, or of all, zone by zone. */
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

/** For each group, its copies that have all of its records up to an LSN. */
export function segmentsCompleteTo(
  lsn: Lsn,
  groups: readonly GroupView[],
  entries: readonly RedoRecordHistory[],
): readonly (readonly SegmentView[])[] {
  const last = new Map<number, Lsn>();
  for (let i = entries.length - 1; i >= 0 && last.size < groups.length; i--) {
    const entry = entries[i];
    if (!entry || entry.annulled || last.has(entry.group)) continue;
    // The one that is asked for may be older than all that are kept.
    const groupLsn = entry.lsn > lsn ? entry.prevSegmentLsn : entry.lsn;
    if (groupLsn <= lsn && (groups.length > 1 || entry.group === groups[0]?.id))
      last.set(entry.group, groupLsn);
  }
  return groups.map(({ id, pgcl, segments }) => {
    const needed = last.get(id) ?? Math.min(pgcl, lsn);
    return segments.filter(({ scl }) => scl >= needed);
  });
}
