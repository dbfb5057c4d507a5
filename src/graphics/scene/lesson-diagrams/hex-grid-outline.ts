import type { Point } from '../drawing/display-list.ts';
import { SQRT_3 } from '../fleet/hex-grid.ts';

/**
 * A row of adjacent hexagons. `from` and `to` are the centers of the first and last, in hexagon
 * widths from the center of the picture.
 */
export interface HexRow {
  readonly y: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the points of the zigzag edge of a row of hexagons, excluding its two end points.
 * `direction` is -1 for the top edge and 1 for the bottom edge. The points are half a hexagon width
 * apart.
 */
function zigzagPoints(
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

/** Returns the outline of the given rows of hexagons, as x, y pairs. */
export function hexRowsOutline(
  rows: readonly HexRow[],
  centerX: number,
  r: number,
): readonly number[] {
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last) return [];
  const left = ({ from }: HexRow): number => from - 0.5;
  const right = ({ to }: HexRow): number => to + 0.5;
  const down = (edge: (row: HexRow) => number): readonly Point[] =>
    rows.flatMap((row, i) => {
      const [x, next] = [edge(row), rows[i + 1]];
      const zigzag = next ? zigzagPoints(x, edge(next), row.y, 1, r) : [];
      return [{ x, y: row.y - r / 2 }, { x, y: row.y + r / 2 }, ...zigzag];
    });
  const points = [
    ...zigzagPoints(left(first), right(first), first.y, -1, r),
    ...down(right),
    ...zigzagPoints(right(last), left(last), last.y, 1, r),
    ...down(left).toReversed(),
  ];
  return points.flatMap(({ x, y }) => [centerX + x * SQRT_3 * r, y]);
}
