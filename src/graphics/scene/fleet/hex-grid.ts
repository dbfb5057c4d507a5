import { range } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { clamp } from '../drawing/geometry.ts';
import type { Hexagon } from '../lesson-diagrams/group-hexagon.ts';
import { CELL_FILL_RATIO, SQRT_3 } from '../lesson-diagrams/honeycomb.ts';

/** A grid of pointy-top hexagons in which every other row is offset by half a cell. */
export interface HexGrid {
  readonly count: number;
  readonly columns: number;
  readonly rows: number;
  /** The distance from a cell's center to a corner. */
  readonly r: number;
  /** `x` and `y` give the center of the first cell. */
  readonly x: number;
  readonly y: number;
  /**
   * Maps groups to cells and cells to groups (-1 for an empty cell). If omitted, groups fill the
   * cells row by row.
   */
  readonly placement?: {
    readonly cellOfGroup: Int32Array;
    readonly groupOfCell: Int32Array;
    /** The empty hexagonal area at the center of the grid, before the camera transform. */
    readonly centerHole: Hexagon;
  };
}

/** Returns the group at a row and column, or -1 if there is none. */
export function groupAtCell(
  { columns, count, placement }: HexGrid,
  row: number,
  column: number,
): number {
  const cell = row * columns + column;
  if (row < 0 || column < 0 || column >= columns) return -1;
  return placement ? (placement.groupOfCell[cell] ?? -1) : cell < count ? cell : -1;
}

const gridWidth = (columns: number, rows: number): number =>
  SQRT_3 * (columns + (rows > 1 ? 0.5 : 0));
const gridHeight = (rows: number): number => 1.5 * rows + 0.5;

/**
 * Returns the grid of `count` cells with the largest radius that fits `bounds`, up to `maxR`. The
 * grid is centered in `bounds`.
 */
export function fitHexGrid(count: number, bounds: Rect, maxR: number): HexGrid {
  let best = { columns: 1, rows: count, r: 0 };
  for (let columns = 1; columns <= count; columns++) {
    const rows = Math.ceil(count / columns);
    const r = Math.min(bounds.w / gridWidth(columns, rows), bounds.h / gridHeight(rows), maxR);
    if (r > best.r + 0.001) best = { columns, rows, r };
    if (rows === 1) break;
  }
  const { columns, rows, r } = best;
  const [w, h] = [gridWidth(columns, rows) * r, gridHeight(rows) * r];
  return {
    count,
    ...best,
    x: bounds.x + (bounds.w - w) / 2 + (SQRT_3 * r) / 2,
    y: bounds.y + (bounds.h - h) / 2 + r,
  };
}

/** Returns the grid scaled and translated by the camera. */
export const applyCamera = (
  grid: HexGrid,
  { k, x, y }: { readonly k: number; readonly x: number; readonly y: number },
): HexGrid => ({ ...grid, r: grid.r * k, x: grid.x * k + x, y: grid.y * k + y });

export const cellX = (grid: HexGrid, row: number, column: number): number =>
  grid.x + SQRT_3 * grid.r * (column + (row % 2) / 2);
export const cellY = (grid: HexGrid, row: number): number => grid.y + 1.5 * grid.r * row;

/** The hexagon of a group, which is slightly smaller than its cell. */
export interface HexCell extends Hexagon {
  readonly group: number;
}

export function cellOfGroup(grid: HexGrid, group: number): HexCell {
  const cell = grid.placement?.cellOfGroup[group] ?? group;
  const row = Math.floor(cell / grid.columns);
  return {
    group,
    x: cellX(grid, row, cell % grid.columns),
    y: cellY(grid, row),
    r: grid.r * CELL_FILL_RATIO,
  };
}

/** Returns the cells that are at least partly inside a `w` × `h` viewport, row by row. */
export function visibleCells(grid: HexGrid, w: number, h: number): readonly HexCell[] {
  const span = (first: number, pitch: number, px: number, count: number) =>
    range(clamp(Math.floor(-first / pitch), 0, count), clamp((px - first) / pitch + 0.7, 0, count));
  const columns = span(grid.x, SQRT_3 * grid.r, w, grid.columns);
  const cells: HexCell[] = [];
  for (const row of span(grid.y, 1.5 * grid.r, h, grid.rows))
    for (const column of columns) {
      const group = groupAtCell(grid, row, column);
      if (group >= 0) cells.push(cellOfGroup(grid, group));
    }
  return cells;
}

/** Returns the cell at a point, or null if there is none. */
export function cellAtPoint(grid: HexGrid, px: number, py: number): HexCell | null {
  const near = Math.round((py - grid.y) / (1.5 * grid.r));
  let best: HexCell | null = null;
  let bestDistance = grid.r * grid.r;
  for (const row of [near - 1, near, near + 1]) {
    if (row < 0 || row >= grid.rows) continue;
    const shift = grid.x + (SQRT_3 * grid.r * (row % 2)) / 2;
    const column = Math.round((px - shift) / (SQRT_3 * grid.r));
    const group = groupAtCell(grid, row, column);
    if (group < 0) continue;
    const cell = cellOfGroup(grid, group);
    const distance = (cell.x - px) ** 2 + (cell.y - py) ** 2;
    if (distance < bestDistance) [best, bestDistance] = [cell, distance];
  }
  return best;
}

/** Returns the index of the sector in the direction (`dx`, `dy`) from the hexagon's center. */
export function sectorIndexAt(dx: number, dy: number): number {
  const clockwise = (Math.atan2(dx, -dy) * 180) / Math.PI;
  // Slots run counterclockwise from the top.
  return Math.floor(((((360 - clockwise) % 360) + 360) % 360) / 60);
}
