import type { Point } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { CanvasFont } from '../theme/fonts.ts';

/** Draws a hexagon's number and, if there is a `unit`, the unit beside it. `at` is their center on the baseline. */
export function drawCountWithUnit(
  pen: Pen,
  { x, y }: Point,
  [count, face]: readonly [string, CanvasFont],
  [unit, unitFace]: readonly [string, CanvasFont],
  fill: string,
): void {
  const unitPx = unit ? pen.measure(unit, unitFace.font) + 2 : 0;
  const countPx = pen.text('count', count, x - unitPx / 2, y, { face, fill, align: 'center' });
  pen.text('unit', unit, x + (countPx - unitPx) / 2 + 2, y, { face: unitFace, fill });
}
