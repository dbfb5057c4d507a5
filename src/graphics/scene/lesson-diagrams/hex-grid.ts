import type { Rect } from '../drawing/display-list.ts';
import { right } from '../drawing/geometry.ts';
import { SQRT_3 } from '../fleet/hex-grid.ts';
import { type HexRow, hexRowsOutline } from './hex-grid-outline.ts';
import type { QuestionViewport } from './question-viewport.ts';
import type { Hexagon } from './segments.ts';

/**
 * The radius of the clear area around the large hexagon, as a multiple of the large hexagon's
 * radius.
 */
const CLEARANCE_RATIO = 1.34;
/** The margin between the grid and the page header. */
const MARGIN_PX = 8;

/** A grid of `count` small hexagons around a large one. */
export interface VolumeHexGrid {
  readonly large: Hexagon;
  /** The radius of the hexagonal area around the large hexagon that is kept clear. */
  readonly clearR: number;
  /** The radius of a small hexagon, from its center to a corner. */
  readonly r: number;
  readonly count: number;
  /** The bounds of all rows. `unusedAreas` are the empty parts at both ends of the last row. */
  readonly area: Rect;
  readonly unusedAreas: readonly Rect[];
  /** The outline of the cells that are omitted around the large hexagon, as x, y pairs. */
  readonly gap: readonly number[];
}

/**
 * The rows of a grid. `gap` holds the cells that are omitted from them around the large hexagon.
 */
interface Cells {
  readonly rows: readonly HexRow[];
  readonly gap: readonly HexRow[];
}

const countRowCells = (rows: readonly HexRow[]): number =>
  rows.reduce((sum, { from, to }) => sum + to - from + 1, 0);

const cellCount = ({ rows, gap }: Cells): number => countRowCells(rows) - countRowCells(gap);

/**
 * Returns the radius of the pointy-top hexagon that is centered on the origin and passes through
 * (`dx`, `dy`).
 */
export const hexRadiusThrough = (dx: number, dy: number): number =>
  Math.max((2 * Math.abs(dx)) / SQRT_3, Math.abs(dy) + Math.abs(dx) / SQRT_3);

/**
 * Returns the `n`th row from the center, extending at most `halfPx` to each side. Odd rows are
 * offset by half a width.
 */
function rowWithin(large: Hexagon, r: number, n: number, halfPx: number): HexRow {
  const shift = (n % 2 === 0 ? 0 : 1) / 2;
  const to = Math.floor(halfPx / (SQRT_3 * r) - shift) + shift;
  return { y: large.y + 1.5 * r * n, from: -to, to };
}

/** Returns all the cells of radius `r` that fit in the viewport. */
function fillViewport(
  { top, captionY, widthPx }: QuestionViewport,
  large: Hexagon,
  r: number,
): Cells {
  const maxRow = Math.floor(((captionY - top) / 2 - MARGIN_PX - r) / (1.5 * r));
  const numbers = Array.from({ length: 2 * maxRow + 1 }, (_, i) => i - maxRow);
  const clearance = large.r * CLEARANCE_RATIO + r;
  const gap = numbers.flatMap((n) => {
    const dy = Math.abs(1.5 * r * n);
    const halfPx = Math.min((clearance * SQRT_3) / 2, (clearance - dy) * SQRT_3);
    const row = rowWithin(large, r, n, halfPx);
    return row.to < 0 ? [] : [row];
  });
  // The outermost cells of a row may be cut off by the edge of the screen.
  const rows = numbers.map((n) => rowWithin(large, r, n, widthPx / 2 + r / 2));
  return { rows, gap };
}

/**
 * Removes the cells in excess of `count`. They are taken from the bottom rows, where the picture
 * fades out.
 */
function trimToCount(cells: Cells, count: number): readonly HexRow[] {
  let excess = cellCount(cells) - count;
  const rows = cells.rows.toReversed().flatMap((row) => {
    const removed = Math.min(excess, row.to - row.from + 1);
    excess -= removed;
    const from = row.from + Math.floor(removed / 2);
    const to = row.to - Math.ceil(removed / 2);
    return from > to ? [] : [{ ...row, from, to }];
  });
  return rows.reverse();
}

/** Returns the bounds of the rows. The top and bottom edges run halfway between adjacent rows. */
function rowsBounds(rows: readonly HexRow[], centerX: number, r: number): Rect {
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last) return { x: 0, y: 0, w: 0, h: 0 };
  const w = SQRT_3 * r;
  const from = Math.min(...rows.map((row) => row.from)) - 0.5;
  const to = Math.max(...rows.map((row) => row.to)) + 0.5;
  const y = first.y - 0.75 * r;
  return { x: centerX + from * w, y, w: (to - from) * w, h: last.y + 0.75 * r - y };
}

const BISECTION_STEPS = 20;
const gridCache = new WeakMap<QuestionViewport, VolumeHexGrid>();

/**
 * Returns a grid of `count` small hexagons around a large one, using bisection to find the largest
 * cell size that fits.
 */
export function layoutVolumeHexGrid(viewport: QuestionViewport, count: number): VolumeHexGrid {
  const cached = gridCache.get(viewport);
  if (cached?.count === count) return cached;
  const { widthPx, top, captionY, narrow, scale } = viewport;
  const large = { x: widthPx / 2, y: (top + captionY) / 2, r: (narrow ? 76 : 116) * scale };
  let [low, high] = [0.5, large.r];
  for (let i = 0; i < BISECTION_STEPS; i++) {
    const r = (low + high) / 2;
    if (cellCount(fillViewport(viewport, large, r)) >= count) low = r;
    else high = r;
  }
  const cells = fillViewport(viewport, large, low);
  const rows = trimToCount(cells, count);
  const area = rowsBounds(rows, large.x, low);
  const last = rowsBounds(rows.slice(-1), large.x, low);
  const grid = {
    large,
    clearR: large.r * CLEARANCE_RATIO,
    r: low,
    count,
    area,
    unusedAreas: [
      { ...last, x: area.x, w: last.x - area.x },
      { ...last, x: right(last), w: right(area) - right(last) },
    ],
    gap: hexRowsOutline(cells.gap, large.x, low),
  };
  gridCache.set(viewport, grid);
  return grid;
}
