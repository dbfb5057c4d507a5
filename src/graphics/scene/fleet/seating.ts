import { range, sort } from 'd3-array';
import type { Rect } from '../drawing/display.ts';
import { cellX, cellY, fitHexGrid, type HexGrid, ROOT_3 } from './comb.ts';

/** The corner of the hexagon that stands on a point and goes through a place. */
const reachOf = (dx: number, dy: number): number =>
  Math.max((2 * Math.abs(dx)) / ROOT_3, Math.abs(dy) + Math.abs(dx) / ROOT_3);

/** How much of the room's shorter side the free hexagon in the middle takes. */
const FREE = 0.27;

/** A honeycomb around a free hexagon, numbered from the middle outwards. */
export function fitHexGridAroundHole(count: number, bounds: Rect): HexGrid {
  const free = {
    x: bounds.x + bounds.w / 2,
    y: bounds.y + bounds.h / 2,
    r: FREE * Math.min(bounds.w, bounds.h),
  };
  const taken = (1.5 * ROOT_3 * free.r ** 2) / (bounds.w * bounds.h);
  for (let cells = Math.ceil(count / (1 - taken)); ; cells = Math.ceil(cells * 1.005)) {
    const grid = fitHexGrid(cells, bounds, free.r);
    const { rows, columns, r } = grid;
    const reaches = range(rows * columns).map((cell) => {
      const row = Math.floor(cell / columns);
      return reachOf(cellX(grid, row, cell % columns) - free.x, cellY(grid, row) - free.y);
    });
    const outside = range(reaches.length).filter((cell) => (reaches[cell] ?? 0) > free.r + r);
    if (outside.length < count) continue;
    const cellOfGroup = Int32Array.from(sort(outside, (cell) => reaches[cell]).slice(0, count));
    const groupOfCell = new Int32Array(reaches.length).fill(-1);
    cellOfGroup.forEach((cell, group) => {
      groupOfCell[cell] = group;
    });
    return { ...grid, count, seats: { cellOfGroup, groupOfCell, free } };
  }
}
