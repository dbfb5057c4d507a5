import { pointRadial } from 'd3-shape';
import type { Point } from './display-list.ts';
import { polygonPath, radians } from './geometry.ts';

/**
 * The slots of a protection group, drawn as the six sectors of a hexagon with one pair per AZ. The
 * pairs match the cluster layout: AZ A (slots a, b) is on the left, B (c, d) at the bottom, and C
 * (e, f) on the right.
 */
const SLOT_ORDER = 'abcdef';

/** The direction that each sector faces, in degrees clockwise from the top. */
const SECTOR_ANGLES = [330, 270, 210, 150, 90, 30] as const;

export interface HexagonShape {
  /** The distance from the center to a corner. */
  readonly r: number;
  /** The fraction of `r` left empty in the center, to make space for a count. */
  readonly hole: number;
  /** The gap between the two sectors of an AZ. `pairGap` is the gap between AZs. */
  readonly gap: number;
  readonly pairGap: number;
}

/** The width of a hexagon, relative to its height. */
export const HEXAGON_ASPECT = 0.866;

const LOGO_SHAPE: HexagonShape = { r: 30, hole: 0, gap: 2.4, pairGap: 4.4 };

const CENTER: Point = { x: 0, y: 0 };

const translate = ({ x, y }: Point, [dx, dy]: [number, number]): Point => ({
  x: x + dx,
  y: y + dy,
});

/** True if slots `k` and `k + 1` are in different AZs. */
const separatesZones = (k: number): boolean => k % 2 === 1;

/**
 * Returns the corners of a sector of a hexagon centered on (0, 0), inner corners first. The sector
 * is a triangle, or a trapezoid if the hexagon has a hole.
 */
export function sectorCorners(slot: string, shape: HexagonShape): readonly Point[] {
  const k = Math.max(0, SLOT_ORDER.indexOf(slot));
  const facing = SECTOR_ANGLES[k] ?? 0;
  // Slots run counterclockwise, so the edge shared with the previous slot is on this sector's
  // clockwise side.
  const before = (separatesZones((k + 5) % 6) ? shape.pairGap : shape.gap) / 2;
  const after = (separatesZones(k) ? shape.pairGap : shape.gap) / 2;
  const clockwise = sectorEdge(facing + 30, shape, before, -1);
  const counter = sectorEdge(facing - 30, shape, after, 1);
  const apex = intersectEdges(clockwise.offset, counter.offset, facing + 30, facing - 30);
  if (shape.hole === 0) return [apex, counter.outer, clockwise.outer];
  return [clockwise.inner, counter.inner, counter.outer, clockwise.outer];
}

/**
 * Shifts a sector's radial edge sideways by `distance`, and returns the points where it meets the
 * outer and inner hexagons. A `side` of 1 shifts it clockwise.
 */
function sectorEdge(degrees: number, shape: HexagonShape, distance: number, side: number) {
  const [x, y] = pointRadial(radians(degrees + 90 * side), distance);
  const offset = { x, y };
  // The shifted edge reaches the hexagon's side sooner, by `distance` × tan 30°.
  const shortening = distance * Math.tan(radians(30));
  const at = (r: number): Point =>
    translate(offset, pointRadial(radians(degrees), Math.max(0, r - shortening)));
  return { offset, outer: at(shape.r), inner: at(shape.r * shape.hole) };
}

/** Returns the point near the center where a sector's two shifted edges intersect. */
function intersectEdges(a: Point, b: Point, alongA: number, alongB: number): Point {
  const [ux, uy] = pointRadial(radians(alongA), 1);
  const [vx, vy] = pointRadial(radians(alongB), 1);
  // The edges are 60° apart, so the divisor is never zero.
  const t = ((b.x - a.x) * vy - (b.y - a.y) * vx) / (ux * vy - uy * vx);
  return translate(a, [ux * t, uy * t]);
}

const sectorPathCache = new Map<string, string>();

/** Returns the SVG path data of one sector of a hexagon centered on (0, 0). */
export function sectorPath(slot: string, shape: HexagonShape): string {
  const key = `${slot}/${shape.r}/${shape.hole}/${shape.gap}/${shape.pairGap}`;
  const cached = sectorPathCache.get(key);
  if (cached) return cached;
  const path = polygonPath(sectorCorners(slot, shape));
  sectorPathCache.set(key, path);
  return path;
}

/** Returns the corners of a hexagon centered on `origin` or (0, 0), clockwise from the top. */
export const hexagonCorners = (r: number, origin = CENTER): readonly Point[] =>
  [0, 60, 120, 180, 240, 300].map((degrees) => translate(origin, pointRadial(radians(degrees), r)));

const outlines = new Map<number, string>();

/**
 * Returns the SVG path data of a hexagon's outline. Cached, because the commit animation needs it
 * on every frame.
 */
export function hexagonPath(r: number): string {
  const path = outlines.get(r) ?? polygonPath(hexagonCorners(r));
  outlines.set(r, path);
  return path;
}

export function sectorCenter(slot: string, { r, hole }: HexagonShape): Point {
  const facing = SECTOR_ANGLES[Math.max(0, SLOT_ORDER.indexOf(slot))] ?? 0;
  const distance = ((r * (1 + hole)) / 2) * Math.cos(radians(30)) + (hole === 0 ? r * 0.08 : 0);
  return translate(CENTER, pointRadial(radians(facing), distance));
}

/** Returns the logo's SVG `viewBox` and its sector paths, split into the slots in `lit` and the rest. */
export function hexagonLogoPaths(lit: readonly string[]) {
  const path = (slot: string): string => sectorPath(slot, LOGO_SHAPE);
  const slots = [...SLOT_ORDER];
  return {
    viewBox: '-32 -32 64 64',
    lit: slots.filter((slot) => lit.includes(slot)).map(path),
    unlit: slots.filter((slot) => !lit.includes(slot)).map(path),
  };
}
