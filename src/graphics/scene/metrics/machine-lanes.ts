import { sort } from 'd3-array';
import type { Lane, LaneState } from '../../../analysis/metrics/lanes.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import { formatSpan } from '../../../text/time.ts';
import type { PaintStyle, Rect } from '../drawing/display-list.ts';
import { bottom, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { TracksLayout } from './layout.ts';

interface Look {
  readonly style: PaintStyle;
  readonly ink: string;
}

function looksOf(colors: SceneColors): Record<LaneState['look'], Look> {
  const { text, stage, failText, warnText } = colors;
  return {
    writer: { style: { fill: text }, ink: stage },
    up: { style: { fill: colors.copy }, ink: text },
    failed: {
      style: { fill: colors.cardDown, stroke: failText, width: 1, dash: [4, 3] },
      ink: failText,
    },
    impaired: { style: { fill: colors.cardSlow, stroke: warnText, width: 1 }, ink: warnText },
    healing: { style: { fill: colors.gossipText }, ink: stage },
  };
}

const PADDING_PX = 5;

export const laneRow = ({ lanes, laneHeightPx }: TracksLayout, index: number): Rect =>
  rect(lanes.x, lanes.y + index * laneHeightPx + 1, lanes.w, laneHeightPx - 2);

export const baselineOf = ({ y, h }: Rect): number => Math.round(y + h / 2 + 4);

type LaneSpan = Lane['spans'][number];

const isTrouble = ({ look }: LaneSpan): boolean => look !== 'up' && look !== 'writer';

/** Returns a span's labels, longest first. A healthy one points back at spans too narrow for theirs. */
function labelsOf(span: LaneSpan, hidden: readonly string[], untilUs: number): readonly string[] {
  const { label, fromUs, toUs, isOpen } = span;
  if (isTrouble(span))
    return [`${label} for ${formatSpan((isOpen ? untilUs : toUs) - fromUs)}`, label];
  const pointers = hidden.map((_, k) => `← ${hidden.slice(k).join(', ')}, then ${label}`);
  return [...pointers, label];
}

function drawSpans(pen: Pen, { name, spans }: Lane, row: Rect, layout: TracksLayout): void {
  const looks = looksOf(pen.colors);
  const boxes = spans.map((span, k) => ({ k, look: span.look, box: layout.boxOf(span, row) }));
  // A brief span is drawn wider than its time, so the long ones go below it.
  for (const { k, look, box } of sort(boxes, ({ box }) => -box.w))
    pen.rect(`${name} ${k}`, 'state', box, 2, looks[look].style);
}

function labelSpans(pen: Pen, lane: Lane, row: Rect, layout: TracksLayout, untilUs: number): void {
  const looks = looksOf(pen.colors);
  let hidden: string[] = [];
  for (const [k, span] of lane.spans.entries()) {
    const box = layout.boxOf(span, row);
    const text = pen.fit(labelsOf(span, hidden, untilUs), 'caption', box.w - 2 * PADDING_PX);
    hidden = !text && isTrouble(span) ? [...hidden, span.label] : [];
    const style = { fill: looks[span.look].ink } as const;
    pen.text(`${lane.name} label ${k}`, text, box.x + PADDING_PX, baselineOf(row), style);
  }
}

function drawLane(pen: Pen, lane: Lane, row: Rect, layout: TracksLayout, untilUs: number): void {
  drawSpans(pen, lane, row, layout);
  labelSpans(pen, lane, row, layout, untilUs);
  const style = { face: 'name', fill: pen.colors.text, align: 'right' } as const;
  pen.text(`${lane.name} name`, lane.name, row.x - 5, baselineOf(row), style);
}

export function drawLanes(pen: Pen, { lanes, untouched, untilUs }: Tracks, layout: TracksLayout) {
  for (const [k, lane] of lanes.entries()) drawLane(pen, lane, laneRow(layout, k), layout, untilUs);
  pen.text('untouched', untouched, layout.lanes.x + PADDING_PX, bottom(layout.lanes) - 5, {
    maxWidth: layout.lanes.w,
  });
}
