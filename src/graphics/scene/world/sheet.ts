import type { Rect, Stroke } from '../drawing/display.ts';
import { right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';

/** How far its folded corner reaches down. */
export const earOf = ({ w }: Rect): number => 6 + w * 0.145;

/** A page: a sheet with a folded corner, blue where nobody says otherwise. */
export function drawPageOutline(pen: Pen, box: Rect, outline?: Stroke): void {
  const { colors } = pen;
  const { x, y, w, h } = box;
  const ear = earOf(box);
  const fold = right(box) - ear;
  const corners = [x, y, fold, y, x + w, y + ear, x + w, y + h, x, y + h];
  const stroke = outline ?? { stroke: colors.pageStroke, width: 2 };
  pen.poly('sheet', 'drama', corners, { fill: colors.surface, ...stroke }, true);
  pen.poly('fold', 'drama', [fold, y, fold, y + ear, x + w, y + ear], stroke);
}
