/**
 * Selects the most recent part of a segment's redo log for display, and classifies each record
 * relative to the segment's SCL and the volume's VDL.
 *
 * `ruler-layout.ts` positions the resulting `SegmentLogWindow`, and `segment-log-ruler.tsx` draws
 * it. `log-tab.tsx` is a separate, compact table of several segments.
 */

import { isRecordAnnulled, recordState } from '../../../../sim/aurora/view/record-state.ts';
import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import type { LsnRange } from '../../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../../sim/database/ids.ts';

/**
 * A redo record and its status on one segment: 'durable', acknowledged to the writer
 * ('acked'), stored but not yet acknowledged ('stored'), stored after a gap ('ahead'), or
 * 'missing'.
 */
interface LogTick {
  readonly lsn: Lsn;
  readonly status: 'durable' | 'acked' | 'stored' | 'ahead' | 'missing';
}

/**
 * A break after the tick at index `after`: a range of annulled LSNs or, if `annulled` is null,
 * records omitted for lack of space.
 */
interface LogBreak {
  readonly after: number;
  readonly annulled: LsnRange | null;
}

/** The most recent records of a segment's log, oldest first. */
export interface SegmentLogWindow {
  readonly ticks: readonly LogTick[];
  readonly breaks: readonly LogBreak[];
  /**
   * The indexes in `ticks` of the last records at or below the SCL and the VDL, or -1 if there is
   * none.
   */
  readonly sclIndex: number;
  readonly vdlIndex: number;
}

/** The number of ticks that fit legibly in the narrowest panel. */
const MAX_TICKS = 13;
/**
 * For a segment that is far behind, the number of ticks that show its own latest records. The
 * remaining ticks show the protection group's latest records.
 */
const LAGGING_SEGMENT_TICKS = 4;

/**
 * Returns, in order, the recent LSNs reported by any segment in the protection group, excluding
 * annulled ones.
 */
function recentGroupLsns(view: ClusterView, segment: SegmentView): readonly Lsn[] {
  const { segments = [], tail = 0 } = view.groups[segment.group] ?? {};
  const lsns = segments.flatMap(({ recent, ahead }) => [
    ...recent,
    ...ahead.flatMap(({ first, last }) => [first, last]),
  ]);
  return [...new Set([...lsns, segment.scl, tail])]
    .filter((lsn) => lsn > 0 && !isRecordAnnulled(view, lsn, segment.group))
    .toSorted((a, b) => a - b);
}

function recordStatus(view: ClusterView, segment: SegmentView, lsn: Lsn): LogTick['status'] {
  const { isStored, isBeyondGap, isDurable, isAcked } = recordState(view, segment, lsn);
  if (!isStored) return 'missing';
  if (isBeyondGap) return 'ahead';
  if (isDurable) return 'durable';
  return isAcked ? 'acked' : 'stored';
}

export function segmentLogWindow(view: ClusterView, segment: SegmentView): SegmentLogWindow {
  const all = recentGroupLsns(view, segment);
  const stored = all.filter((lsn) => lsn <= segment.scl);
  const isFarBehind =
    stored.length > 0 && all.length - stored.length > MAX_TICKS - LAGGING_SEGMENT_TICKS;
  const visible = isFarBehind
    ? [...stored.slice(-LAGGING_SEGMENT_TICKS), ...all.slice(LAGGING_SEGMENT_TICKS - MAX_TICKS)]
    : all.slice(-MAX_TICKS);
  const lastIndexUpTo = (upTo: Lsn): number => visible.findLastIndex((lsn) => lsn <= upTo);
  const annulled = view.volume.ranges.flatMap(({ above, upTo }) => {
    const after = lastIndexUpTo(above);
    return after < 0 ? [] : [{ after, annulled: { first: above + 1, last: upTo } }];
  });
  const elided = isFarBehind ? [{ after: lastIndexUpTo(segment.scl), annulled: null }] : [];
  return {
    ticks: visible.map((lsn) => ({ lsn, status: recordStatus(view, segment, lsn) })),
    breaks: [
      ...annulled,
      ...elided.filter(({ after }) => annulled.every((each) => each.after !== after)),
    ],
    sclIndex: lastIndexUpTo(segment.scl),
    vdlIndex: lastIndexUpTo(view.volume.vdl),
  };
}
