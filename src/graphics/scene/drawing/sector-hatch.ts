import type { Point } from './display.ts';
import { pointBetween, polylinePath } from './geometry.ts';
import { type HexagonShape, sectorCorners } from './hexagon.ts';

const hatches = new Map<string, string>();

/** Diagonal strokes inside a sector, so far apart. */
export function hatchPath(slot: string, shape: HexagonShape, pitch: number): string {
  const key = `${slot} ${shape.r} ${shape.hole} ${pitch}`;
  const cached = hatches.get(key);
  if (cached !== undefined) return cached;
  const corners = sectorCorners(slot, shape);
  const strokes: string[] = [];
  const reach = Math.ceil((2 * shape.r) / pitch) * pitch;
  for (let at = -reach; at <= reach; at += pitch) {
    const ends = crossings(corners, at);
    if (ends) strokes.push(polylinePath(ends));
  }
  const fresh = strokes.join('');
  hatches.set(key, fresh);
  return fresh;
}

/** Where the diagonal x + y = at enters and leaves a convex shape. */
export function crossings(corners: readonly Point[], at: number): readonly [Point, Point] | null {
  const found: Point[] = [];
  corners.forEach((a, i) => {
    const b = corners[(i + 1) % corners.length] ?? a;
    const [from, to] = [a.x + a.y - at, b.x + b.y - at];
    if (from * to < 0) found.push(pointBetween(a, b, from / (from - to)));
  });
  const [one, other] = found;
  return one && other ? [one, other] : null;
}
