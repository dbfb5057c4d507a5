import { range, sort } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { center } from '../drawing/geometry.ts';
import { SQRT_3 } from '../fleet/hex-grid.ts';
import type { Hexagon } from './segments.ts';

/** Cells shrink in large steps, so that a growing volume rarely changes its layout. */
const SHRINK_FACTOR = 0.75;

/** Returns the cells of radius `r` that lie wholly inside `area`, from right to left in each row. */
function cellsInside(area: Rect, r: number): readonly Hexagon[] {
  const { x, y } = center(area);
  const lastRow = Math.floor((area.h / 2 - r) / (1.5 * r));
  return range(-lastRow, lastRow + 1).flatMap((row) => {
    const shift = Math.abs(row % 2) / 2;
    const last = Math.floor(area.w / (2 * SQRT_3 * r) - 0.5 - shift) + shift;
    return range(last, -last - 1, -1).map((column) => ({
      x: x + column * SQRT_3 * r,
      y: y + row * 1.5 * r,
      r,
    }));
  });
}

/** Returns `count` cells of equal size, from the center of `area` outward. The area must not be empty. */
export function layoutHoneycomb(area: Rect, maxR: number, count: number): readonly Hexagon[] {
  const cells = cellsInside(area, maxR);
  if (cells.length < count) return layoutHoneycomb(area, maxR * SHRINK_FACTOR, count);
  const middle = center(area);
  // Pictures are wider than they are tall, so the middle row fills first.
  const distance = ({ x, y }: Hexagon): number =>
    Math.round(Math.hypot(x - middle.x, 1.1 * (y - middle.y)));
  return sort(cells, distance).slice(0, count);
}
