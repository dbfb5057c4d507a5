import { range, sort } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { center, polygonPath } from '../drawing/geometry.ts';
import { hexagonCorners } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Hexagon } from './group-hexagon.ts';

export const SQRT_3 = Math.sqrt(3);
/** The radius of a group's hexagon, as a fraction of its cell's radius. */
export const CELL_FILL_RATIO = 0.94;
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

/** Tiles `area` with the honeycomb that contains `cell`, using a single repeating pattern. */
export function drawHoneycombPattern(pen: Pen, area: Rect, cell: Hexagon, fill: string): void {
  const { r } = cell;
  const [tileW, tileH] = [SQRT_3 * r, 3 * r];
  // A tile contains one whole hexagon and parts of four others.
  const corners = [0, tileW].flatMap((x) => [-0.5 * r, 2.5 * r].map((y) => ({ x, y })));
  const d = [{ x: tileW / 2, y: r }, ...corners]
    .map((at) => polygonPath(hexagonCorners(r * CELL_FILL_RATIO, at), 3))
    .join('');
  const at = { x: cell.x - tileW / 2, y: cell.y - r };
  pen.pattern('honeycomb', 'band', area, { at, tileW, tileH, parts: [{ d, fill }] });
}
