/** Draws redo that no stored page has yet, in one unit on both sides. */
import { drawChevron, recordTipPx } from '../cluster/marks.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { center, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';

export const MARK_BYTES = 10e6;

export interface MarkGrid {
  readonly columns: number;
  readonly pitchX: number;
  readonly pitchY: number;
  /** The height of a mark. */
  readonly markPx: number;
}

/** A last, partial mark is drawn whole, so that only an empty backlog looks empty. */
export const markCount = (bytes: number): number => Math.ceil(bytes / MARK_BYTES);

export function drawMark(
  pen: Pen,
  name: string,
  { pitchX, markPx: h }: MarkGrid,
  at: Point,
  fill: string,
) {
  // Each tip reaches into the next mark's notch.
  const w = pitchX + recordTipPx({ w: pitchX, h }) - Math.max(1.5, pitchX * 0.16);
  drawChevron(pen, name, rect(at.x - w / 2, at.y - h / 2, w, h), { fill });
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
