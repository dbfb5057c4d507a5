import { range, sort } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { cellX, cellY, fitHexGrid, type HexGrid, SQRT_3 } from './hex-grid.ts';

/** The corner of the hexagon that stands on a point and goes through a place. */
const hexDistance = (dx: number, dy: number): number =>
  Math.max((2 * Math.abs(dx)) / SQRT_3, Math.abs(dy) + Math.abs(dx) / SQRT_3);

/** How much of the room's shorter side the free hexagon in the middle takes. */
const HOLE_RATIO = 0.27;

/** A honeycomb around a free hexagon, numbered from the middle outwards. */
export function fitHexGridAroundHole(count: number, bounds: Rect): HexGrid {
  const centerHole = {
    x: bounds.x + bounds.w / 2,
    y: bounds.y + bounds.h / 2,
    r: HOLE_RATIO * Math.min(bounds.w, bounds.h),
  };
  const holeFraction = (1.5 * SQRT_3 * centerHole.r ** 2) / (bounds.w * bounds.h);
  for (let cells = Math.ceil(count / (1 - holeFraction)); ; cells = Math.ceil(cells * 1.005)) {
    const grid = fitHexGrid(cells, bounds, centerHole.r);
    const { rows, columns, r } = grid;
    const distances = range(rows * columns).map((cell) => {
      const row = Math.floor(cell / columns);
      return hexDistance(
        cellX(grid, row, cell % columns) - centerHole.x,
        cellY(grid, row) - centerHole.y,
      );
    });
    const outside = range(distances.length).filter(
      (cell) => (distances[cell] ?? 0) > centerHole.r + r,
    );
    if (outside.length < count) continue;
    const cellOfGroup = Int32Array.from(sort(outside, (cell) => distances[cell]).slice(0, count));
    const groupOfCell = new Int32Array(distances.length).fill(-1);
    cellOfGroup.forEach((cell, group) => {
      groupOfCell[cell] = group;
    });
    return { ...grid, count, placement: { cellOfGroup, groupOfCell, centerHole } };
  }
}
