import { range, sort } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { SQRT_3 } from '../lesson-diagrams/honeycomb.ts';
import { cellX, cellY, fitHexGrid, type HexGrid } from './hex-grid.ts';

/**
 * Returns the radius of the pointy-top hexagon that is centered on the origin and passes through
 * (`dx`, `dy`).
 */
const hexDistance = (dx: number, dy: number): number =>
  Math.max((2 * Math.abs(dx)) / SQRT_3, Math.abs(dy) + Math.abs(dx) / SQRT_3);

/** The radius of the central hole, as a fraction of the shorter side of the bounds. */
const HOLE_RATIO = 0.27;

/**
 * Returns a hex grid with a hexagonal hole at its center. Groups are placed from the center
 * outward.
 */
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
