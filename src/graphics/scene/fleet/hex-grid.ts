import type { Rect } from '../drawing/display-list.ts';

export const SQRT_3 = Math.sqrt(3);

/** A honeycomb: hexagons standing on a point, in rows, every other one half a cell further. */
export interface HexGrid {
  readonly count: number;
  readonly columns: number;
  readonly rows: number;
  /** From the middle of a cell to its corner. */
  readonly r: number;
  /** Middle of the first cell. */
  readonly x: number;
  readonly y: number;
  /** Which cell each group has, and each cell's group or -1; without it they are numbered row by row. */
  readonly placement?: {
    readonly cellOfGroup: Int32Array;
    readonly groupOfCell: Int32Array;
    /** The hexagon in the middle that has none, before any camera. */
    readonly centerHole: { readonly x: number; readonly y: number; readonly r: number };
  };
}

/** The group in a row and column; -1 for none. */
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

/** The honeycomb of so many cells, as large as the room allows and in its middle. */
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

/** The same honeycomb seen through a camera. */
export const applyCamera = (
  grid: HexGrid,
  { k, x, y }: { readonly k: number; readonly x: number; readonly y: number },
): HexGrid => ({ ...grid, r: grid.r * k, x: grid.x * k + x, y: grid.y * k + y });

export const cellX = (grid: HexGrid, row: number, column: number): number =>
  grid.x + SQRT_3 * grid.r * (column + (row % 2) / 2);
export const cellY = (grid: HexGrid, row: number): number => grid.y + 1.5 * grid.r * row;

export interface HexCell {
  readonly group: number;
  readonly x: number;
  readonly y: number;
}

export function cellOfGroup(grid: HexGrid, group: number): HexCell {
  const cell = grid.placement?.cellOfGroup[group] ?? group;
  const row = Math.floor(cell / grid.columns);
  return { group, x: cellX(grid, row, cell % grid.columns), y: cellY(grid, row) };
}

/** Rows and columns of which something lies in a window; the ends are excluded. */
export interface CellRange {
  readonly fromRow: number;
  readonly toRow: number;
  readonly fromColumn: number;
  readonly toColumn: number;
}

export function visibleCellRange(grid: HexGrid, w: number, h: number): CellRange {
  const [across, down] = [SQRT_3 * grid.r, 1.5 * grid.r];
  const clampIndex = (value: number, max: number): number => Math.max(0, Math.min(max, value));
  return {
    fromRow: clampIndex(Math.ceil((-grid.r - grid.y) / down), grid.rows),
    toRow: clampIndex(Math.floor((h + grid.r - grid.y) / down) + 1, grid.rows),
    fromColumn: clampIndex(Math.floor((-grid.x - across) / across), grid.columns),
    toColumn: clampIndex(Math.floor((w + across / 2 - grid.x) / across) + 1, grid.columns),
  };
}

/** Cells that are at least partly in a window. */
export function visibleCells(grid: HexGrid, w: number, h: number): readonly HexCell[] {
  const { fromRow, toRow, fromColumn, toColumn } = visibleCellRange(grid, w, h);
  const cells: HexCell[] = [];
  for (let row = fromRow; row < toRow; row++)
    for (let column = fromColumn; column < toColumn; column++) {
      const group = groupAtCell(grid, row, column);
      if (group >= 0) cells.push({ group, x: cellX(grid, row, column), y: cellY(grid, row) });
    }
  return cells;
}

/** The cell at a place; null between or beside them. */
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
    const cell = { group, x: cellX(grid, row, column), y: cellY(grid, row) };
    const distance = (cell.x - px) ** 2 + (cell.y - py) ** 2;
    if (distance < bestDistance) [best, bestDistance] = [cell, distance];
  }
  return best;
}
