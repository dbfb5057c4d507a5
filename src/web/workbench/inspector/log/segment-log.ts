import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import type { LsnRange } from '../../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../../sim/database/ids.ts';

/** A record, and how the copy and the writer stand to it. `ahead`: held behind a gap. */
interface LogTick {
  readonly lsn: Lsn;
  readonly status: 'safe' | 'answered' | 'stored' | 'ahead' | 'missing';
}

/** Between two ticks: numbers that were annulled, or records that there is no room for. */
interface LogBreak {
  readonly after: number;
  readonly annulled: LsnRange | null;
}

/** The newest stretch of one copy's log, earlier to later. */
export interface SegmentLogWindow {
  readonly ticks: readonly LogTick[];
  readonly breaks: readonly LogBreak[];
  /** The newest record that it has everything up to, and the newest that can no longer be lost, by their ticks; -1 for none. */
  readonly sclIndex: number;
  readonly vdlIndex: number;
}

/** So many stand well apart on the narrowest panel. */
const MAX_TICKS = 13;
/** Of a copy that is far behind, so many of its own are shown before the newest. */
const LAGGING_SEGMENT_TICKS = 4;

/** Records of the copy’s group that any copy still names, without those that were annulled. */
function recentGroupLsns({ groups, volume }: ClusterView, segment: SegmentView): readonly Lsn[] {
  const { segments = [], tail = 0 } = groups[segment.group] ?? {};
  const lsns = segments.flatMap(({ recent, ahead }) => [
    ...recent,
    ...ahead.flatMap(({ first, last }) => [first, last]),
  ]);
  const isAnnulled = (lsn: Lsn): boolean =>
    volume.ranges.some(({ above, upTo }) => above < lsn && lsn <= upTo);
  return [...new Set([...lsns, segment.scl, tail])]
    .filter((lsn) => lsn > 0 && !isAnnulled(lsn))
    .toSorted((a, b) => a - b);
}

function recordStatus({ volume }: ClusterView, segment: SegmentView, lsn: Lsn): LogTick['status'] {
  if (segment.ahead.some(({ first, last }) => first <= lsn && lsn <= last)) return 'ahead';
  if (segment.scl < lsn) return 'missing';
  if (lsn <= volume.vdl) return 'safe';
  return segment.ackedScl >= lsn ? 'answered' : 'stored';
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
