import { sort } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { type CanvasFont, canvasFonts } from '../theme/fonts.ts';
import type { PlotArea, Scale } from './plot-area.ts';
import type { Tick } from './ticks.ts';

const LABEL_HEIGHT_PX = 15;
/** Text is positioned by its baseline, which lies this far below its center. */
const BASELINE_OFFSET_PX = 4;

/** A line of one pixel is sharp only in the middle of a row of pixels. */
const lineAcross = (area: Rect, y: number): readonly number[] =>
  [area.x, right(area)].flatMap((x) => [x, Math.round(y) + 0.5]);

export function drawGrid(pen: Pen, area: PlotArea, ticks: readonly Tick[]): void {
  const lines = ticks.flatMap(([value]) => lineAcross(area, area.yOf(value)));
  pen.lines('grid', 'ruler', lines, { stroke: pen.colors.line, width: 1 });
}

/** Draws the bottom edge of the area, in the text's color unless it is given a faint one. */
export function drawBaseline(pen: Pen, area: Rect, faint?: string): void {
  const style = { stroke: faint ?? pen.colors.text, width: faint ? 1 : 1.5 };
  pen.lines('baseline', 'ruler', lineAcross(area, bottom(area)), style);
}

/** Draws the grid and labels it on the left. A short area shows only its first and last tick. */
export function drawYAxis(pen: Pen, area: PlotArea, ticks: readonly Tick[]): void {
  const last = ticks.length - 1;
  const shown = area.h < last * LABEL_HEIGHT_PX ? ticks.filter((_, i) => i % last === 0) : ticks;
  const style = { face: 'figure', align: 'right' } as const;
  drawGrid(pen, area, shown);
  for (const [value, label] of shown)
    pen.text(`y ${value}`, label, area.x - 8, area.yOf(value) + BASELINE_OFFSET_PX, style);
}

/** Labels each grid line above its left end. A `backing` color hides the marks behind the label. */
export function drawInnerYLabels(pen: Pen, area: PlotArea, ticks: readonly Tick[], backing = '') {
  const { x, yOf } = area;
  for (const [value, label] of ticks) {
    const box = rect(x - 2, yOf(value) - 18, pen.widthOf(label, 'figure') + 6, 17);
    if (backing) pen.rect(`y ${value} backing`, 'label', box, 2, { fill: backing });
    pen.text(`y ${value}`, label, x, yOf(value) - 5, { face: 'figure' });
  }
}

/** Labels ticks below `bounds`, within its width. With `markPx`, a mark leads to each label. */
export function drawXLabels(
  pen: Pen,
  bounds: Rect,
  xOf: Scale,
  ticks: readonly Tick[],
  { face = canvasFonts.figure, fill = pen.colors.muted, markPx = 0 } = {},
): void {
  const y = bottom(bounds);
  for (const [value, label] of ticks) {
    const [x, halfPx] = [Math.round(xOf(value)), pen.widthOf(label, face) / 2];
    if (markPx)
      pen.lines(`tick ${value}`, 'ruler', [x, y, x, y + markPx], { stroke: fill, width: 1.5 });
    const centerX = clamp(x, bounds.x + halfPx, right(bounds) - halfPx);
    pen.text(`x ${value}`, label, centerX, y + markPx + 18, { face, fill, align: 'center' });
  }
}

/**
 * Names each series to the right of the area, in place of a legend. A label is centered on its `y`,
 * and moves where it would overlap another or leave the area.
 */
export function drawSeriesLabels(
  pen: Pen,
  area: Rect,
  labels: readonly { readonly text: string; readonly y: number; readonly fill: string }[],
  style: { readonly face: CanvasFont; readonly maxWidth?: number },
): void {
  let minY = area.y + 2;
  for (const [i, { text, y, fill }] of sort(labels, (label) => label.y).entries()) {
    const maxY = bottom(area) - 5 - (labels.length - 1 - i) * LABEL_HEIGHT_PX;
    const at = Math.min(Math.max(y, minY), maxY);
    pen.text(`${text} label`, text, right(area) + 7, at + BASELINE_OFFSET_PX, { ...style, fill });
    minY = at + LABEL_HEIGHT_PX;
  }
}
