import type { Point } from './display-list.ts';
import { polar, polygonPath, radians } from './geometry.ts';

/**
 * Six copies, two in each of three zones: a hexagon of six sectors in three pairs. Zones lie as on
 * the stage: A (slots a b) at the left, B (c d) at the bottom, C (e f) at the right.
 */
const SLOT_ORDER = 'abcdef';

/** Where each sector looks, in degrees clockwise from the top. */
const SECTOR_ANGLES = [330, 270, 210, 150, 90, 30] as const;

export interface HexagonShape {
  /** From the middle to a corner. */
  readonly r: number;
  /** Share of `r` left open in the middle, for a count. */
  readonly hole: number;
  /** Distance between the sectors of a pair, and between pairs. */
  readonly gap: number;
  readonly pairGap: number;
}

const LOGO_SHAPE: HexagonShape = { r: 30, hole: 0, gap: 2.4, pairGap: 4.4 };

/** Whether the border between two neighbouring sectors (slots k, k+1) parts two zones. */
const separatesZones = (k: number): boolean => k % 2 === 1;

/**
 * The corners of one sector around (0, 0), starting inside: a triangle, or a trapezium when the
 * middle is open.
 */
export function sectorCorners(slot: string, shape: HexagonShape): readonly Point[] {
  const k = Math.max(0, SLOT_ORDER.indexOf(slot));
  const facing = SECTOR_ANGLES[k] ?? 0;
  // Slots run counter-clockwise, so the border to the slot before lies clockwise of this sector.
  const before = (separatesZones((k + 5) % 6) ? shape.pairGap : shape.gap) / 2;
  const after = (separatesZones(k) ? shape.pairGap : shape.gap) / 2;
  const clockwise = sectorEdge(facing + 30, shape, before, -1);
  const counter = sectorEdge(facing - 30, shape, after, 1);
  const apex = intersectEdges(facing, clockwise.offset, counter.offset, facing + 30, facing - 30);
  if (shape.hole === 0) return [apex, counter.outer, clockwise.outer];
  return [clockwise.inner, counter.inner, counter.outer, clockwise.outer];
}

/** Where a sector's border, moved inwards by `distance`, meets the outer and the inner hexagon. `side` 1 is clockwise. */
function sectorEdge(degrees: number, shape: HexagonShape, distance: number, side: number) {
  const offset = polar(degrees + 90 * side, distance);
  // Along the border the hexagon's side is met earlier by by·tan 30° once it is moved aside.
  const shortening = distance * Math.tan(radians(30));
  const at = (r: number): Point => polar(degrees, Math.max(0, r - shortening), offset);
  return { offset, outer: at(shape.r), inner: at(shape.r * shape.hole) };
}

/** Where the two moved borders of a sector cross, near the middle. */
function intersectEdges(facing: number, a: Point, b: Point, alongA: number, alongB: number): Point {
  const u = polar(alongA, 1);
  const v = polar(alongB, 1);
  const cross = u.x * v.y - u.y * v.x;
  if (cross === 0) return polar(facing, 0);
  const t = ((b.x - a.x) * v.y - (b.y - a.y) * v.x) / cross;
  return { x: a.x + u.x * t, y: a.y + u.y * t };
}

const sectorPathCache = new Map<string, string>();

/** SVG path data of one sector around (0, 0). */
export function sectorPath(slot: string, shape: HexagonShape): string {
  const key = `${slot}/${shape.r}/${shape.hole}/${shape.gap}/${shape.pairGap}`;
  const cached = sectorPathCache.get(key);
  if (cached) return cached;
  const path = polygonPath(sectorCorners(slot, shape));
  sectorPathCache.set(key, path);
  return path;
}

/** The corners of the outline around `origin` or (0, 0), clockwise from the top. */
export const hexagonCorners = (r: number, origin?: Point): readonly Point[] =>
  [0, 60, 120, 180, 240, 300].map((degrees) => polar(degrees, r, origin));

const outlines = new Map<number, string>();

/** SVG path data of the closed outline. Cached, because the commit wave needs it in every frame. */
export function hexagonPath(r: number): string {
  const path = outlines.get(r) ?? polygonPath(hexagonCorners(r));
  outlines.set(r, path);
  return path;
}

/** The two corners of the outline beside a sector. */
export function sectorSide(slot: string, r: number): readonly [Point, Point] {
  const facing = SECTOR_ANGLES[Math.max(0, SLOT_ORDER.indexOf(slot))] ?? 0;
  return [polar(facing - 30, r), polar(facing + 30, r)];
}

/** The middle of a sector. */
export function sectorCenter(slot: string, { r, hole }: HexagonShape): Point {
  const facing = SECTOR_ANGLES[Math.max(0, SLOT_ORDER.indexOf(slot))] ?? 0;
  return polar(
    facing,
    ((r * (1 + hole)) / 2) * Math.cos(radians(30)) + (hole === 0 ? r * 0.08 : 0),
  );
}

export interface LogoPaths {
  /** Place for `<svg viewBox>`. */
  readonly viewBox: string;
  readonly lit: readonly string[];
  readonly unlit: readonly string[];
}

/** The mark: the sectors of slots that hold something, and of those that do not. */
export function hexagonLogoPaths(lit: readonly string[]): LogoPaths {
  const path = (slot: string): string => sectorPath(slot, LOGO_SHAPE);
  const slots = [...SLOT_ORDER];
  return {
    viewBox: '-32 -32 64 64',
    lit: slots.filter((slot) => lit.includes(slot)).map(path),
    unlit: slots.filter((slot) => !lit.includes(slot)).map(path),
  };
}
