/** Draws what crosses all tracks: outages, the actions with their numbers, and a cursor. */

import { ticks } from 'd3-array';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import { formatSpan } from '../../../text/time.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { TRACK_IDS, type TracksLayout } from './layout.ts';
import { TrackLabels } from './track-pen.ts';
import { tintWidenedRequests } from './widened-requests.ts';

/** One of the strip's marks. Its ends are fractions of the axis. */
export interface AxisMark {
  readonly left: number;
  readonly right: number;
  /** The actions' numbers. It is empty for something that Aurora did by itself. */
  readonly text: string;
  readonly label: string;
  /** True for an action that is left out, or still to come. */
  readonly isAbsent: boolean;
  readonly timesUs: readonly number[];
}

const BADGE_Y = 4;
const BADGE_PX = 16;
const TIME_TICKS = 8;
/** The height of an exported picture's time labels. */
export const TIMES_PX = 22;

const tracksOf = (layout: TracksLayout) => [...TRACK_IDS, 'lanes' as const].map((id) => layout[id]);

export function drawBands(pen: Pen, { outages }: Tracks, layout: TracksLayout): void {
  for (const [k, track] of tracksOf(layout).entries()) {
    pen.rect(`track ${k}`, 'band', track, 0, { fill: pen.colors.band });
    if (track !== layout.lanes) tintWidenedRequests(pen, `track ${k}`, layout, track);
    for (const [i, outage] of outages.entries()) {
      const style = { fill: pen.colors.cardDown, alpha: outage.kind === 'stopped' ? 1 : 0.5 };
      pen.rect(`outage ${k} ${i}`, 'band', layout.boxOf(outage, track), 0, style);
    }
  }
}

/** Returns the pieces of a vertical line that lie in the tracks, so that it crosses no heading. */
export function lineAcross(layout: TracksLayout, us: number): readonly number[] {
  const x = Math.round(layout.xOf(us)) + 0.5;
  if (layout.readouts) return [x, BADGE_Y + BADGE_PX, x, bottom(layout.lanes)];
  return tracksOf(layout).flatMap((track) => [x, track.y, x, bottom(track)]);
}

export function drawMarks(pen: Pen, marks: readonly AxisMark[], layout: TracksLayout): void {
  const { text, stage, lineStrong, muted } = pen.colors;
  const { x, w } = layout.commit;
  const lines = marks.flatMap(({ timesUs, isAbsent }) =>
    isAbsent ? [] : timesUs.flatMap((us) => lineAcross(layout, us)),
  );
  pen.lines('actions', 'ruler', lines, { stroke: lineStrong, width: 1, cap: 'butt', alpha: 0.7 });
  for (const [k, mark] of marks.entries()) {
    const widthPx = (mark.right - mark.left) * w;
    const left = Math.min(x + mark.left * w, x + w + BADGE_PX / 2 - widthPx);
    const box = rect(left, BADGE_Y, widthPx, BADGE_PX);
    const [cx, cy] = [box.x + box.w / 2, BADGE_Y + BADGE_PX / 2];
    if (mark.text) {
      const style = mark.isAbsent ? { stroke: muted, width: 1 } : { fill: text };
      pen.rect(`mark ${k}`, 'mark', box, BADGE_PX / 2, style);
      pen.text(`mark ${k} number`, mark.text, cx, cy + 4, {
        fill: mark.isAbsent ? muted : stage,
        align: 'center',
      });
    } else {
      const corners = [cx - 6, cy, cx, cy - 6, cx + 6, cy, cx, cy + 6];
      pen.polygon(`mark ${k}`, 'mark', corners, { stroke: text, width: 1.5 });
    }
    const roomPx = ((marks[k + 1]?.left ?? 1) - mark.right) * w - 8;
    const time = formatSpan(mark.timesUs[0] ?? 0);
    const label = [`${mark.label} at ${time}`, mark.label, `at ${time}`, time];
    pen.text(`mark ${k} label`, label, right(box) + 4, cy + 4, { fill: text, fitWidth: roomPx });
  }
}

/** An exported picture has no strip below it, so it labels the axis itself: at its events, and between them. */
export function drawTimes(
  pen: Pen,
  { untilUs, outages }: Tracks,
  marks: readonly AxisMark[],
  layout: TracksLayout,
): void {
  const { lanes, knotsUs, xOf } = layout;
  const [y, { muted }] = [bottom(lanes), pen.colors];
  const labels = new TrackLabels(pen, rect(0, y, right(lanes) + BADGE_PX, TIMES_PX));
  const pxPerUs = lanes.w / (knotsUs.at(-1) ?? 1);
  if (knotsUs.some((us) => Math.abs(xOf(us) - lanes.x - us * pxPerUs) > 1))
    labels.put('not to scale', muted, [[lanes.x, y + 16]]);
  const events = [...marks.flatMap(({ timesUs }) => timesUs), ...outages.map(({ toUs }) => toUs)];
  for (const us of new Set([...events, untilUs, ...ticks(0, untilUs, TIME_TICKS)])) {
    const [text, x] = [us > 0 ? formatSpan(us) : '0', Math.round(xOf(us)) + 0.5];
    if (labels.put(text, muted, [[x - labels.widthOf(text) / 2, y + 16]]))
      pen.lines(`tick ${us}`, 'ruler', [x, y, x, y + 4], { stroke: muted, width: 1, cap: 'butt' });
  }
}
