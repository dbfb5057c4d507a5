import type { Point } from '../drawing/display.ts';
import { ROOT_3 } from '../fleet/comb.ts';

/** Hexagons side by side, from the first to the last: in widths, from the middle of the picture. */
export interface Row {
  readonly y: number;
  readonly from: number;
  readonly to: number;
}

/** Steps of half a width along the hexagons above (`direction` -1) or below a row, both ends left out. */
function teeth(
  from: number,
  to: number,
  y: number,
  direction: 1 | -1,
  r: number,
): readonly Point[] {
  const step = Math.sign(to - from) / 2;
  return Array.from({ length: Math.max(0, 2 * Math.abs(to - from) - 1) }, (_, i) => ({
    x: from + step * (i + 1),
    y: y + direction * r * (i % 2 === 0 ? 1 : 0.5),
  }));
}

/** One outline around all hexagons of some rows, along their sides. */
export function outlineOf(rows: readonly Row[], middleX: number, r: number): readonly number[] {
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last) return [];
  const left = ({ from }: Row): number => from - 0.5;
  const right = ({ to }: Row): number => to + 0.5;
  const down = (edge: (row: Row) => number): readonly Point[] =>
    rows.flatMap((row, i) => {
      const [x, next] = [edge(row), rows[i + 1]];
      const on = next ? teeth(x, edge(next), row.y, 1, r) : [];
      return [{ x, y: row.y - r / 2 }, { x, y: row.y + r / 2 }, ...on];
    });
  const around = [
    ...teeth(left(first), right(first), first.y, -1, r),
    ...down(right),
    ...teeth(right(last), left(last), last.y, 1, r),
    ...down(left).toReversed(),
  ];
  return around.flatMap(({ x, y }) => [middleX + x * ROOT_3 * r, y]);
}
