import type { Rect } from '../drawing/display.ts';

export const ROOT_3 = Math.sqrt(3);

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
  readonly seats?: {
    readonly cellOfGroup: Int32Array;
    readonly groupOfCell: Int32Array;
    /** The hexagon in the middle that has none, before any camera. */
    readonly free: { readonly x: number; readonly y: number; readonly r: number };
  };
}

/** The group in a row and column; -1 for none. */
export function groupAt({ columns, count, seats }: HexGrid, row: number, column: number): number {
  const cell = row * columns + column;
  if (row < 0 || column < 0 || column >= columns) return -1;
  return seats ? (seats.groupOfCell[cell] ?? -1) : cell < count ? cell : -1;
}

const widthOf = (columns: number, rows: number): number =>
  ROOT_3 * (columns + (rows > 1 ? 0.5 : 0));
const heightOf = (rows: number): number => 1.5 * rows + 0.5;

/** The honeycomb of so many cells, as large as the room allows and in its middle. */
export function fitHexGrid(count: number, bounds: Rect, maxR: number): HexGrid {
  let best = { columns: 1, rows: count, r: 0 };
  for (let columns = 1; columns <= count; columns++) {
    const rows = Math.ceil(count / columns);
    const r = Math.min(bounds.w / widthOf(columns, rows), bounds.h / heightOf(rows), maxR);
    if (r > best.r + 0.001) best = { columns, rows, r };
    if (rows === 1) break;
  }
  const { columns, rows, r } = best;
  const [w, h] = [widthOf(columns, rows) * r, heightOf(rows) * r];
  return {
    count,
    ...best,
    x: bounds.x + (bounds.w - w) / 2 + (ROOT_3 * r) / 2,
    y: bounds.y + (bounds.h - h) / 2 + r,
  };
}

/** The same honeycomb seen through a camera. */
export const seenThrough = (
  grid: HexGrid,
  { k, x, y }: { readonly k: number; readonly x: number; readonly y: number },
): HexGrid => ({ ...grid, r: grid.r * k, x: grid.x * k + x, y: grid.y * k + y });

export const cellX = (grid: HexGrid, row: number, column: number): number =>
  grid.x + ROOT_3 * grid.r * (column + (row % 2) / 2);
export const cellY = (grid: HexGrid, row: number): number => grid.y + 1.5 * grid.r * row;

export interface Cell {
  readonly at: number;
  readonly x: number;
  readonly y: number;
}

export function cellOf(grid: HexGrid, at: number): Cell {
  const cell = grid.seats?.cellOfGroup[at] ?? at;
  const row = Math.floor(cell / grid.columns);
  return { at, x: cellX(grid, row, cell % grid.columns), y: cellY(grid, row) };
}

/** Rows and columns of which something lies in a window; the ends are excluded. */
export interface CellRange {
  readonly fromRow: number;
  readonly toRow: number;
  readonly fromColumn: number;
  readonly toColumn: number;
}

export function spanIn(grid: HexGrid, w: number, h: number): CellRange {
  const [across, down] = [ROOT_3 * grid.r, 1.5 * grid.r];
  const within = (value: number, max: number): number => Math.max(0, Math.min(max, value));
  return {
    fromRow: within(Math.ceil((-grid.r - grid.y) / down), grid.rows),
    toRow: within(Math.floor((h + grid.r - grid.y) / down) + 1, grid.rows),
    fromColumn: within(Math.floor((-grid.x - across) / across), grid.columns),
    toColumn: within(Math.floor((w + across / 2 - grid.x) / across) + 1, grid.columns),
  };
}

/** Cells that are at least partly in a window. */
export function cellsIn(grid: HexGrid, w: number, h: number): readonly Cell[] {
  const { fromRow, toRow, fromColumn, toColumn } = spanIn(grid, w, h);
  const cells: Cell[] = [];
  for (let row = fromRow; row < toRow; row++)
    for (let column = fromColumn; column < toColumn; column++) {
      const at = groupAt(grid, row, column);
      if (at >= 0) cells.push({ at, x: cellX(grid, row, column), y: cellY(grid, row) });
    }
  return cells;
}

/** The cell at a place; null between or beside them. */
export function cellUnder(grid: HexGrid, px: number, py: number): Cell | null {
  const near = Math.round((py - grid.y) / (1.5 * grid.r));
  let best: Cell | null = null;
  let bestDistance = grid.r * grid.r;
  for (const row of [near - 1, near, near + 1]) {
    if (row < 0 || row >= grid.rows) continue;
    const shift = grid.x + (ROOT_3 * grid.r * (row % 2)) / 2;
    const column = Math.round((px - shift) / (ROOT_3 * grid.r));
    const at = groupAt(grid, row, column);
    if (at < 0) continue;
    const cell = { at, x: cellX(grid, row, column), y: cellY(grid, row) };
    const distance = (cell.x - px) ** 2 + (cell.y - py) ** 2;
    if (distance < bestDistance) [best, bestDistance] = [cell, distance];
  }
  return best;
}
