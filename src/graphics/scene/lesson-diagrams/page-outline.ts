import type { Rect, StrokeStyle } from '../drawing/display-list.ts';
import { right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';

/** Returns the size of a page's folded corner. */
export const pageFoldSize = ({ w }: Rect): number => 6 + w * 0.145;

/** Draws a page as a sheet with a folded corner. The outline is blue by default. */
export function drawPageOutline(pen: Pen, box: Rect, outline?: StrokeStyle): void {
  const { colors } = pen;
  const { x, y, w, h } = box;
  const foldSize = pageFoldSize(box);
  const foldX = right(box) - foldSize;
  const corners = [x, y, foldX, y, x + w, y + foldSize, x + w, y + h, x, y + h];
  const stroke = outline ?? { stroke: colors.pageStroke, width: 2 };
  pen.poly('sheet', 'drama', corners, { fill: colors.surface, ...stroke }, true);
  pen.poly('fold', 'drama', [foldX, y, foldX, y + foldSize, x + w, y + foldSize], stroke);
}
