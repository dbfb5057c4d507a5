import type { Rect } from '../drawing/display.ts';
import { right } from '../drawing/geometry.ts';
import { ROOT_3 } from '../fleet/comb.ts';
import { outlineOf, type Row } from './comb-outline.ts';
import type { Hexagon } from './copies.ts';
import type { QuestionViewport } from './question-room.ts';

/** How far the small hexagons stay away from the large one, in its radii. */
const CLEAR = 1.34;
/** And from the head of the page. */
const MARGIN_PX = 8;

/** So many small hexagons around a large one. */
export interface Honeycomb {
  readonly large: Hexagon;
  /** Nothing else stands in this hexagon around it, by its corner. */
  readonly freeR: number;
  /** From the middle of a small one to its corner. */
  readonly r: number;
  readonly count: number;
  /** What their rows cover, and what of the last one is left over, on both sides. */
  readonly area: Rect;
  readonly over: readonly Rect[];
  /** The outline of those left out next to the large one. */
  readonly gap: readonly number[];
}

/** Rows of hexagons, and of those that are left out of them. */
interface Cells {
  readonly rows: readonly Row[];
  readonly gap: readonly Row[];
}

const countIn = (rows: readonly Row[]): number =>
  rows.reduce((sum, { from, to }) => sum + to - from + 1, 0);

const cellCount = ({ rows, gap }: Cells): number => countIn(rows) - countIn(gap);

/** The hexagon that stands on a point and goes through a place, by its corner. */
export const reachOf = (dx: number, dy: number): number =>
  Math.max((2 * Math.abs(dx)) / ROOT_3, Math.abs(dy) + Math.abs(dx) / ROOT_3);

/** One row as wide as it may be; the nth from the middle, every other one half a width further. */
function rowWithin(large: Hexagon, r: number, n: number, halfPx: number): Row {
  const shift = (n % 2 === 0 ? 0 : 1) / 2;
  const to = Math.floor(halfPx / (ROOT_3 * r) - shift) + shift;
  return { y: large.y + 1.5 * r * n, from: -to, to };
}

/** Hexagons of one size that fill the room, whatever their number. */
function filled({ top, captionY, widthPx }: QuestionViewport, large: Hexagon, r: number): Cells {
  const maxRow = Math.floor(((captionY - top) / 2 - MARGIN_PX - r) / (1.5 * r));
  const numbers = Array.from({ length: 2 * maxRow + 1 }, (_, i) => i - maxRow);
  const clear = large.r * CLEAR + r;
  const gap = numbers.flatMap((n) => {
    const dy = Math.abs(1.5 * r * n);
    const halfPx = Math.min((clear * ROOT_3) / 2, (clear - dy) * ROOT_3);
    const row = rowWithin(large, r, n, halfPx);
    return row.to < 0 ? [] : [row];
  });
  // Those at the sides may be cut by the edge of the screen.
  const rows = numbers.map((n) => rowWithin(large, r, n, widthPx / 2 + r / 2));
  return { rows, gap };
}

/** Leaves out what is too much: at the end, where the picture fades. */
function trimmed(cells: Cells, count: number): readonly Row[] {
  let over = cellCount(cells) - count;
  const rows = cells.rows.toReversed().flatMap((row) => {
    const less = Math.min(over, row.to - row.from + 1);
    over -= less;
    const from = row.from + Math.floor(less / 2);
    const to = row.to - Math.ceil(less / 2);
    return from > to ? [] : [{ ...row, from, to }];
  });
  return rows.reverse();
}

/** What rows cover, cut straight between one and the next. */
function areaOf(rows: readonly Row[], middleX: number, r: number): Rect {
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last) return { x: 0, y: 0, w: 0, h: 0 };
  const w = ROOT_3 * r;
  const from = Math.min(...rows.map((row) => row.from)) - 0.5;
  const to = Math.max(...rows.map((row) => row.to)) + 0.5;
  const y = first.y - 0.75 * r;
  return { x: middleX + from * w, y, w: (to - from) * w, h: last.y + 0.75 * r - y };
}

const HALVINGS = 20;
const made = new WeakMap<QuestionViewport, Honeycomb>();

/** As many small hexagons around a large one, as large as the room allows. */
export function honeycombIn(viewport: QuestionViewport, count: number): Honeycomb {
  const cached = made.get(viewport);
  if (cached?.count === count) return cached;
  const { widthPx, top, captionY, narrow, k } = viewport;
  const large = { x: widthPx / 2, y: (top + captionY) / 2, r: (narrow ? 76 : 116) * k };
  let [low, high] = [0.5, large.r];
  for (let i = 0; i < HALVINGS; i++) {
    const r = (low + high) / 2;
    if (cellCount(filled(viewport, large, r)) >= count) low = r;
    else high = r;
  }
  const cells = filled(viewport, large, low);
  const rows = trimmed(cells, count);
  const area = areaOf(rows, large.x, low);
  const last = areaOf(rows.slice(-1), large.x, low);
  const grid = {
    large,
    freeR: large.r * CLEAR,
    r: low,
    count,
    area,
    over: [
      { ...last, x: area.x, w: last.x - area.x },
      { ...last, x: right(last), w: right(area) - right(last) },
    ],
    gap: outlineOf(cells.gap, large.x, low),
  };
  made.set(viewport, grid);
  return grid;
}
