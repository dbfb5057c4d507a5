/** Draws a backlog of redo as rows of chevrons, each of which can stand for several records. */
import { drawChevron, recordTipPx } from '../../cluster/marks.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { center, rectAround } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { blend } from '../../theme/color.ts';

export interface MarkGrid {
  readonly columns: number;
  readonly pitchX: number;
  readonly pitchY: number;
  /** The height of a mark. */
  readonly markPx: number;
}

export function drawMark(pen: Pen, name: string, grid: MarkGrid, at: Point, fill: string): void {
  const { pitchX, markPx: h } = grid;
  // Each tip reaches into the next mark's notch.
  const w = pitchX + recordTipPx({ w: pitchX, h }) - Math.max(1.5, pitchX * 0.16);
  drawChevron(pen, name, rectAround(at, w, h), { fill });
}

/** Marks run like text, oldest first. `firstLine` holds the first row of them. */
export function drawMarks(
  pen: Pen,
  name: string,
  grid: MarkGrid,
  firstLine: Rect,
  [from, to]: readonly [number, number],
  fill: string,
): void {
  const { columns, pitchX, pitchY } = grid;
  for (let k = from; k < to; k++) {
    const x = firstLine.x + ((k % columns) + 0.5) * pitchX;
    const y = center(firstLine).y + Math.floor(k / columns) * pitchY;
    drawMark(pen, `${name}-${k}`, grid, { x, y }, fill);
  }
}

/** The marks that a recovery has replayed stay in place, pale. */
export function drawPile(
  pen: Pen,
  grid: MarkGrid,
  firstLine: Rect,
  left: number,
  all = left,
): void {
  const { card, ack } = pen.colors;
  drawMarks(pen, 'replayed', grid, firstLine, [0, all - left], blend(card, ack, 0.3));
  drawMarks(pen, 'redo', grid, firstLine, [all - left, all], ack);
}
