import { pathRound } from 'd3-path';
import { numberBetween } from '../theme/interpolate.ts';
import type { Point, Rect } from './display-list.ts';

export const rect = (x: number, y: number, w: number, h: number): Rect => ({ x, y, w, h });

/** Returns the rectangle with its sides moved inward by `dx` and `dy`. */
export const insetRect = ({ x, y, w, h }: Rect, dx: number, dy = dx): Rect => ({
  x: x + dx,
  y: y + dy,
  w: Math.max(0, w - 2 * dx),
  h: Math.max(0, h - 2 * dy),
});

export const right = ({ x, w }: Rect): number => x + w;
export const bottom = ({ y, h }: Rect): number => y + h;
export const center = ({ x, y, w, h }: Rect): Point => ({ x: x + w / 2, y: y + h / 2 });

/** Whether two rectangles share any area; touching edges do not count. */
export const overlaps = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;

/** The area that two rectangles share. */
export const overlapArea = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(right(a), right(b)) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(bottom(a), bottom(b)) - Math.max(a.y, b.y));

export const encloses = (outer: Rect, inner: Rect): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  right(inner) <= right(outer) &&
  bottom(inner) <= bottom(outer);

export const contains = (area: Rect, { x, y }: Point): boolean =>
  x >= area.x && x < area.x + area.w && y >= area.y && y < area.y + area.h;

export const radians = (degrees: number): number => (degrees * Math.PI) / 180;

/** The point at distance `r` from `origin`, at an angle in degrees clockwise from the top. */
export function polar(degrees: number, r: number, origin: Point = { x: 0, y: 0 }): Point {
  const angle = radians(degrees) - Math.PI / 2;
  return { x: origin.x + r * Math.cos(angle), y: origin.y + r * Math.sin(angle) };
}

/** The point at a fraction `t` (0–1) of the line from `a` to `b`. */
export const pointBetween = (a: Point, b: Point, t: number): Point => ({
  x: numberBetween(a.x, b.x, t),
  y: numberBetween(a.y, b.y, t),
});

export const rectBetween = (a: Rect, b: Rect, t: number): Rect => ({
  ...pointBetween(a, b, t),
  w: numberBetween(a.w, b.w, t),
  h: numberBetween(a.h, b.h, t),
});

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

function trace(points: readonly Point[], digits: number) {
  const path = pathRound(digits);
  points.forEach(({ x, y }, i) => {
    if (i === 0) path.moveTo(x, y);
    else path.lineTo(x, y);
  });
  return path;
}

/** SVG path data of an open line through the points, rounded to `digits` decimals. */
export const polylinePath = (points: readonly Point[], digits = 2): string =>
  trace(points, digits).toString();

/** SVG path data of a closed polygon, rounded to `digits` decimals. */
export function polygonPath(corners: readonly Point[], digits = 2): string {
  const path = trace(corners, digits);
  path.closePath();
  return path.toString();
}
