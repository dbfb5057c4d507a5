import { interpolateNumber } from 'd3-interpolate';
import { curveLinearClosed, line } from 'd3-shape';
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

/** A D3 interpolator for points. `interpolateObject` would return the same object from every call. */
export function interpolatePoint(a: Point, b: Point): (t: number) => Point {
  const x = interpolateNumber(a.x, b.x);
  const y = interpolateNumber(a.y, b.y);
  return (t) => ({ x: x(t), y: y(t) });
}

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

const pointLine = () =>
  line<Point>(
    ({ x }) => x,
    ({ y }) => y,
  );
const polyline = pointLine().digits(2);
const polygon = pointLine().curve(curveLinearClosed);

/** SVG path data of an open line through the points, rounded to two decimals. */
export const polylinePath = (points: readonly Point[]): string => polyline(points) ?? '';

/** SVG path data of a closed polygon, rounded to `digits` decimals. */
export const polygonPath = (corners: readonly Point[], digits = 2): string =>
  polygon.digits(digits)(corners) ?? '';
