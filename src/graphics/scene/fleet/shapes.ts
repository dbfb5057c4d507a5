import { interpolateNumber } from 'd3-interpolate';
import { pointBetween, polylinePath } from '../drawing/geometry.ts';
import { type HexagonShape, hexagonPath, sectorPath, sectorSide } from '../drawing/hexagon.ts';

/** Paths are built once at this radius and scaled when they are drawn. */
export const UNIT_RADIUS = 100;
const SLOTS = 'abcdef';

/**
 * The shapes for the three levels of detail: with host names, with a segment count, and only a few
 * pixels wide.
 */
export const DETAILED_HEXAGON: HexagonShape = { r: 89, hole: 0.52, gap: 2.4, pairGap: 7 };
export const COMPACT_HEXAGON: HexagonShape = { r: 86, hole: 0.62, gap: 4, pairGap: 10 };
export const TINY_HEXAGON: HexagonShape = { r: 92, hole: 0, gap: 0, pairGap: 0 };

const sectorsPathCache = new Map<string, string>();

/** Returns one path that contains the sectors whose bits are set in `mask`. */
export function sectorsPath(mask: number, shape: HexagonShape): string {
  const key = `${mask} ${shape.r} ${shape.hole} ${shape.gap}`;
  const cached = sectorsPathCache.get(key);
  if (cached !== undefined) return cached;
  const slots = [...SLOTS].filter((_, k) => ((mask >> k) & 1) === 1);
  const path = slots.map((slot) => sectorPath(slot, shape)).join('');
  sectorsPathCache.set(key, path);
  return path;
}

/** Slightly smaller than the cell, so that neighboring outlines do not touch. */
const OUTLINE_RADIUS = 95;

export const CLOSED_OUTLINE_PATH = hexagonPath(OUTLINE_RADIUS);

/**
 * Returns a broken outline that has only the sides of the sectors in `mask`, each shortened at both
 * ends.
 */
export function partialOutlinePath(mask: number): string {
  const sides = [...SLOTS].filter((_, k) => ((mask >> k) & 1) === 1);
  return sides
    .map((slot) => {
      const [a, b] = sectorSide(slot, OUTLINE_RADIUS);
      return polylinePath([pointBetween(a, b, 0.16), pointBetween(a, b, 0.84)]);
    })
    .join('');
}

/** Returns the path of a sector that is filled to `percent` from the inside out. */
export function partlyFilledSectorPath(slot: string, shape: HexagonShape, percent: number): string {
  const fraction = Math.max(0.05, Math.round(percent / 5) / 20);
  const r = shape.r * interpolateNumber(shape.hole, 1)(fraction);
  return sectorPath(slot, { ...shape, r, hole: (shape.hole * shape.r) / r });
}

/** Returns the index of the sector in the direction (`dx`, `dy`) from the hexagon's center. */
export function sectorIndexAt(dx: number, dy: number): number {
  const clockwise = (Math.atan2(dx, -dy) * 180) / Math.PI;
  // Slots run counterclockwise from the top.
  return Math.floor(((((360 - clockwise) % 360) + 360) % 360) / 60);
}
