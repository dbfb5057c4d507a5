import type { Point } from './display-list.ts';
import { interpolatePoint, polylinePath } from './geometry.ts';
import { type HexagonShape, sectorCorners } from './hexagon.ts';

const hatchPathCache = new Map<string, string>();

/** Returns the SVG path data of diagonal hatching inside a sector, with lines `pitch` apart. */
export function sectorHatchPath(slot: string, shape: HexagonShape, pitch: number): string {
  const key = `${slot} ${shape.r} ${shape.hole} ${pitch}`;
  const cached = hatchPathCache.get(key);
  if (cached !== undefined) return cached;
  const corners = sectorCorners(slot, shape);
  const strokes: string[] = [];
  const extent = Math.ceil((2 * shape.r) / pitch) * pitch;
  for (let at = -extent; at <= extent; at += pitch) {
    const ends = diagonalIntersections(corners, at);
    if (ends) strokes.push(polylinePath(ends));
  }
  const path = strokes.join('');
  hatchPathCache.set(key, path);
  return path;
}

/**
 * Returns the two points where the diagonal x + y = `at` crosses a convex polygon, or null if it
 * misses the polygon.
 */
function diagonalIntersections(
  corners: readonly Point[],
  at: number,
): readonly [Point, Point] | null {
  const found: Point[] = [];
  corners.forEach((a, i) => {
    const b = corners[(i + 1) % corners.length] ?? a;
    const [from, to] = [a.x + a.y - at, b.x + b.y - at];
    if (from * to < 0) found.push(interpolatePoint(a, b)(from / (from - to)));
  });
  const [one, other] = found;
  return one && other ? [one, other] : null;
}
