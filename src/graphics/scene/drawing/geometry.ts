import { interpolateNumber } from 'd3-interpolate';
import { curveLinearClosed, line } from 'd3-shape';
import type { Point, Rect } from './display-list.ts';

export const rect = (x: number, y: number, w: number, h: number): Rect => ({ x, y, w, h });

export const rectAround = ({ x, y }: Point, w: number, h = w): Rect =>
  rect(x - w / 2, y - h / 2, w, h);

/** Returns what is left of a rectangle after its first `px` from the left. */
export const after = (box: Rect, px: number): Rect => ({ ...box, x: box.x + px, w: box.w - px });

/** Returns the rectangle with its sides moved inward by `dx` and `dy`. */
export const insetRect = ({ x, y, w, h }: Rect, dx: number, dy = dx): Rect => ({
  x: x + dx,
  y: y + dy,
  w: Math.max(0, w - 2 * dx),
  h: Math.max(0, h - 2 * dy),
});

/** Grows a rectangle about its center until it is at least `minPx` wide and high. */
export const expandRect = (box: Rect, minPx: number): Rect =>
  insetRect(box, Math.min(0, box.w - minPx) / 2, Math.min(0, box.h - minPx) / 2);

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

/** Returns the distance from a point to a rectangle, or 0 if the point is inside it. */
export const distanceToRect = (box: Rect, { x, y }: Point): number =>
  Math.hypot(Math.max(box.x - x, 0, x - right(box)), Math.max(box.y - y, 0, y - bottom(box)));

/** Returns the bounds of a flat list of x, y pairs. */
export function pointBounds(points: readonly number[]): Rect {
  let [left, top] = [points[0] ?? 0, points[1] ?? 0];
  let [endX, endY] = [left, top];
  for (let k = 2; k < points.length; k += 2) {
    const x = points[k] ?? 0;
    const y = points[k + 1] ?? 0;
    left = Math.min(left, x);
    endX = Math.max(endX, x);
    top = Math.min(top, y);
    endY = Math.max(endY, y);
  }
  return rect(left, top, endX - left, endY - top);
}

export const unionOf = (boxes: readonly Rect[]): Rect =>
  pointBounds(boxes.flatMap((box) => [box.x, box.y, right(box), bottom(box)]));

/** The share of a text's width that lies left of its `x`. */
export const ALIGN_SHARES = { left: 0, center: 0.5, right: 1 } as const;

export type LineEnds = readonly [from: Point, to: Point];

export const levelLine = (fromX: number, toX: number, y: number): LineEnds => [
  { x: fromX, y },
  { x: toX, y },
];

export const uprightLine = (x: number, fromY: number, toY: number): LineEnds => [
  { x, y: fromY },
  { x, y: toY },
];

/** Returns the two strokes of an ×, for `Pen.lines`. */
export function crossLines(x: number, y: number, r: number): readonly number[] {
  return [x - r, y - r, x + r, y + r, x + r, y - r, x - r, y + r];
}

export function diamondCorners(x: number, y: number, r: number): readonly number[] {
  return [x, y - r, x + r, y, x, y + r, x - r, y];
}

export const radians = (degrees: number): number => (degrees * Math.PI) / 180;

/** A D3 interpolator for points. `interpolateObject` would return the same object from every call. */
export function interpolatePoint(a: Point, b: Point): (t: number) => Point {
  const x = interpolateNumber(a.x, b.x);
  const y = interpolateNumber(a.y, b.y);
  return (t) => ({ x: x(t), y: y(t) });
}

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

/** Returns the share of a period that has passed, from 0 to 1. */
export const elapsedShare = (fromUs: number, toUs: number, nowUs: number): number =>
  clamp((nowUs - fromUs) / Math.max(1, toUs - fromUs), 0, 1);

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
