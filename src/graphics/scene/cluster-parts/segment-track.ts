import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { TruncationRangeView } from '../../../sim/aurora/volume/control-views.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { drawRecordTick } from '../landing/node-card.ts';
import { drawAnnulledRange, isInAnnulledRange } from './annulled.ts';

/**
 * Returns the number of tick positions on a track of width `w`. The last position is left free for
 * the next record.
 */
const tickCapacity = (w: number): number => (w < 60 ? 8 : 12);

/**
 * Returns the group's latest `count` LSNs, oldest first. They come from the records that its
 * segments hold, plus the newest record issued for the group.
 */
export const recentGroupLsns = (group: GroupView, count: number): readonly Lsn[] =>
  knownLsns(group).slice(-count);

const lsnCache = new WeakMap<GroupView, readonly Lsn[]>();

/**
 * Returns the sorted LSNs that the group's segments report, cached per group. All six tracks use
 * the same list, so their ticks line up and a lagging segment stands out.
 */
function knownLsns(group: GroupView): readonly Lsn[] {
  const cached = lsnCache.get(group);
  if (cached) return cached;
  const lsns = new Set<Lsn>(group.tail > 0 ? [group.tail] : []);
  for (const { recent, ahead } of group.segments) {
    for (const lsn of recent) lsns.add(lsn);
    for (const { first, last } of ahead) lsns.add(first).add(last);
  }
  const sorted = [...lsns].sort((a, b) => a - b);
  lsnCache.set(group, sorted);
  return sorted;
}

/**
 * Returns the highest LSN that has reached a write quorum and that every reachable, complete
 * segment holds.
 */
export function fullyReplicatedLsn(view: ClusterView, { pgcl, segments }: GroupView): Lsn {
  const reachable = segments.filter(({ state, host }) => {
    const node = findHostView(view, host);
    return state === 'complete' && node !== undefined && isNodeReachable(node);
  });
  return Math.min(pgcl, ...reachable.map(({ scl }) => scl));
}

type RecordPresence = 'solid' | 'ahead' | 'missing';

/**
 * Returns `solid` if the record is at or below the segment's SCL, `ahead` if the segment holds it
 * beyond a gap, and `missing` otherwise.
 */
export function recordPresence(segment: SegmentView, lsn: Lsn): RecordPresence {
  if (lsn <= segment.scl) return 'solid';
  return segment.ahead.some(({ first, last }) => first <= lsn && lsn <= last) ? 'ahead' : 'missing';
}

interface Tick {
  readonly lsn: Lsn;
  readonly x: number;
  readonly presence: RecordPresence;
  /**
   * True if the record is missing but the segment holds a later one. A peer will have to fill the
   * gap.
   */
  readonly isGap: boolean;
}

export function layoutTrackTicks(
  segment: SegmentView,
  group: GroupView,
  x: number,
  w: number,
): readonly Tick[] {
  const count = tickCapacity(w);
  const lsns = recentGroupLsns(group, count - 1);
  const pitch = w / count;
  const highest = lsns.reduce(
    (top, lsn) => (recordPresence(segment, lsn) === 'missing' ? top : lsn),
    0,
  );
  return lsns.map((lsn, k) => {
    const presence = recordPresence(segment, lsn);
    return {
      lsn,
      x: x + (k + 0.4) * pitch,
      presence,
      isGap: presence === 'missing' && lsn < highest,
    };
  });
}

/** Marks a gap in the log with a V-shaped notch. */
function drawGap(pen: Pen, x: number, base: number, h: number): void {
  pen.poly(`gap-${x}`, 'mark', [x - 3.5, base - h, x, base - 2, x + 3.5, base - h], {
    stroke: pen.colors.failText,
    width: 1.5,
  });
}

const hasAnnulledRange = ({ ranges }: SegmentView, { epoch }: TruncationRangeView): boolean =>
  ranges.some((range) => range.epoch === epoch);

/**
 * True if the tick should be hidden because its record was annulled. The tick stays on a segment
 * that holds the record and has not yet received the truncation.
 */
const isAnnulled = (
  { lsn, presence }: Tick,
  segment: SegmentView,
  ranges: readonly TruncationRangeView[],
): boolean =>
  ranges.some(
    (range) =>
      isInAnnulledRange(range, lsn) && (presence === 'missing' || hasAnnulledRange(segment, range)),
  );

/**
 * Draws an annulled range between the last retained record and the first record issued after the
 * range.
 */
function drawRangeOnTrack(
  pen: Pen,
  range: TruncationRangeView,
  ticks: readonly Tick[],
  segment: SegmentView,
  box: Rect,
): void {
  const lastRetained = ticks.findLast(({ lsn }) => lsn <= range.above);
  const next = ticks.find(({ lsn }) => lsn > range.upTo);
  const within = ticks.filter(({ lsn }) => isInAnnulledRange(range, lsn));
  if (!lastRetained || (!next && within.length === 0 && lastRetained.lsn !== ticks.at(-1)?.lsn))
    return;
  const from = lastRetained.x + 2.5;
  const pitch = box.w / tickCapacity(box.w);
  const to = next ? next.x - 2.5 : Math.min(box.x + box.w, from + pitch * (within.length || 1));
  if (to - from < 2) return;
  const area = rect(from, box.y, to - from, box.h);
  drawAnnulledRange(pen, `cancelled-${range.epoch}`, area, hasAnnulledRange(segment, range));
}

interface TrackState {
  readonly ranges: readonly TruncationRangeView[];
  /** Records above this LSN are highlighted. */
  readonly settledLsn: Lsn;
  /** True if the storage node is down. The track then shows the records on its disk. */
  readonly isDown: boolean;
}

/**
 * Returns the line coordinates of the ticks: a vertical stroke for each record, plus a
 * left-pointing barb if the record undoes a change.
 */
const tickStrokes = (
  ticks: readonly Tick[],
  { undoes }: SegmentView,
  base: number,
  h: number,
): readonly number[] =>
  ticks.flatMap(({ lsn, x }) => [
    ...[x, base, x, base - h],
    ...(undoes.includes(lsn) ? [x, base - h, x - 3, base - h + 3] : []),
  ]);

/**
 * Draws a segment's log from left to right, with a tick for each of the group's recent records that
 * the segment holds. Records above the settled LSN are taller bars, which turn green once the
 * writer has received the ack. A notch marks a gap.
 */
export function drawSegmentTrack(
  pen: Pen,
  segment: SegmentView,
  group: GroupView,
  { x, y, w, h }: Rect,
  { ranges, settledLsn, isDown }: TrackState,
): void {
  const { colors } = pen;
  const base = y + h;
  const allTicks = layoutTrackTicks(segment, group, x, w);
  const ticks = allTicks.filter((tick) => !isAnnulled(tick, segment, ranges));
  const contiguous = ticks.filter(({ presence }) => presence === 'solid');
  const isUnsettled = ({ lsn }: Tick): boolean => lsn > settledLsn && !isDown;
  const strokesFor = (subset: readonly Tick[]) => tickStrokes(subset, segment, base, h * 0.63);
  const line = { stroke: isDown ? colors.ghost : colors.tick, width: 1.5 };
  pen.lines('log', 'ruler', [x, base, x + w, base], line);
  pen.lines('records', 'ruler', strokesFor(contiguous.filter((tick) => !isUnsettled(tick))), line);
  const ahead = ticks.filter(({ presence }) => presence === 'ahead');
  pen.lines('behind-gap', 'ruler', strokesFor(ahead), { ...line, dash: [2, 2] });
  for (const tick of contiguous.filter(isUnsettled)) {
    const bar = { x: tick.x, y: base - 1, w: clamp(w / 30, 3, 5), h };
    drawRecordTick(pen, tick.lsn, bar, tick.lsn <= segment.ackedScl);
  }
  for (const { isGap, x: at } of ticks) if (isGap) drawGap(pen, at, base, h * 0.6);
  for (const range of ranges)
    drawRangeOnTrack(pen, range, allTicks, segment, rect(x, base - h, w, h));
}

/**
 * Returns the bounds of the log track within a segment's rectangle. The bottom edge is the
 * baseline, and the height is that of a record bar.
 */
export function segmentTrackRect(place: Rect, pad: number): Rect {
  const h = clamp(place.h * 0.53, 7, 19);
  return rect(
    place.x + pad,
    bottom(place) - Math.min(10, place.h * 0.28) - h,
    place.w - 2 * pad,
    h,
  );
}
