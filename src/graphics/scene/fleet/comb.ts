import type { Rect } from '../drawing/display.ts';

export const ROOT_3 = Math.sqrt(3);

/** A honeycomb: hexagons standing on a point, in rows, every other one half a cell further. */
export interface Comb {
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
export function groupAt({ columns, count, seats }: Comb, row: number, column: number): number {
  const cell = row * columns + column;
  if (row < 0 || column < 0 || column >= columns) return -1;
  return seats ? (seats.groupOfCell[cell] ?? -1) : cell < count ? cell : -1;
}

const widthOf = (columns: number, rows: number): number =>
  ROOT_3 * (columns + (rows > 1 ? 0.5 : 0));
const heightOf = (rows: number): number => 1.5 * rows + 0.5;

/** The honeycomb of so many cells, as large as the room allows and in its middle. */
export function combIn(count: number, bounds: Rect, maxR: number): Comb {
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
  comb: Comb,
  { k, x, y }: { readonly k: number; readonly x: number; readonly y: number },
): Comb => ({ ...comb, r: comb.r * k, x: comb.x * k + x, y: comb.y * k + y });

export const cellX = (comb: Comb, row: number, column: number): number =>
  comb.x + ROOT_3 * comb.r * (column + (row % 2) / 2);
export const cellY = (comb: Comb, row: number): number => comb.y + 1.5 * comb.r * row;

export interface Cell {
  readonly at: number;
  readonly x: number;
  readonly y: number;
}

export function cellOf(comb: Comb, at: number): Cell {
  const cell = comb.seats?.cellOfGroup[at] ?? at;
  const row = Math.floor(cell / comb.columns);
  return { at, x: cellX(comb, row, cell % comb.columns), y: cellY(comb, row) };
}

/** Rows and columns of which something lies in a window; the ends are excluded. */
export interface CombWindow {
  readonly fromRow: number;
  readonly toRow: number;
  readonly fromColumn: number;
  readonly toColumn: number;
}

export function spanIn(comb: Comb, w: number, h: number): CombWindow {
  const [across, down] = [ROOT_3 * comb.r, 1.5 * comb.r];
  const within = (value: number, max: number): number => Math.max(0, Math.min(max, value));
  return {
    fromRow: within(Math.ceil((-comb.r - comb.y) / down), comb.rows),
    toRow: within(Math.floor((h + comb.r - comb.y) / down) + 1, comb.rows),
    fromColumn: within(Math.floor((-comb.x - across) / across), comb.columns),
    toColumn: within(Math.floor((w + across / 2 - comb.x) / across) + 1, comb.columns),
  };
}

/** Cells that are at least partly in a window. */
export function cellsIn(comb: Comb, w: number, h: number): readonly Cell[] {
  const { fromRow, toRow, fromColumn, toColumn } = spanIn(comb, w, h);
  const cells: Cell[] = [];
  for (let row = fromRow; row < toRow; row++)
    for (let column = fromColumn; column < toColumn; column++) {
      const at = groupAt(comb, row, column);
      if (at >= 0) cells.push({ at, x: cellX(comb, row, column), y: cellY(comb, row) });
    }
  return cells;
}

/** The cell at a place; null between or beside them. */
export function cellUnder(comb: Comb, px: number, py: number): Cell | null {
  const near = Math.round((py - comb.y) / (1.5 * comb.r));
  let best: Cell | null = null;
  let bestDistance = comb.r * comb.r;
  for (const row of [near - 1, near, near + 1]) {
    if (row < 0 || row >= comb.rows) continue;
    const shift = comb.x + (ROOT_3 * comb.r * (row % 2)) / 2;
    const column = Math.round((px - shift) / (ROOT_3 * comb.r));
    const at = groupAt(comb, row, column);
    if (at < 0) continue;
    const cell = { at, x: cellX(comb, row, column), y: cellY(comb, row) };
    const distance = (cell.x - px) ** 2 + (cell.y - py) ** 2;
    if (distance < bestDistance) [best, bestDistance] = [cell, distance];
  }
  return best;
}
