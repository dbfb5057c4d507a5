import { interpolateNumber } from 'd3-interpolate';
import type { Point } from '../drawing/display-list.ts';
import { polar } from '../drawing/geometry.ts';
import { drawGlyph } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { PathBuilder, pointOnRoute, type Route } from '../drawing/route.ts';

/**
 * The end of a ribbon: the midpoint of a shape's side, and the direction that the side faces, in
 * degrees clockwise from the top.
 */
export interface RibbonEndpoint extends Point {
  readonly angleDeg: number;
}

/**
 * The distance from each end of a ribbon to its control point, as a fraction of the distance
 * between the ends.
 */
const CONTROL_DISTANCE_RATIO = 0.42;

const ribbonWidth = interpolateNumber(0.3, 1);
const pageScale = interpolateNumber(0.75, 1.25);

/** Returns a curved route that leaves one side and meets the other at right angles. */
export function ribbonRoute(from: RibbonEndpoint, to: RibbonEndpoint, minPx: number): Route {
  const controlDistance = Math.max(
    minPx,
    CONTROL_DISTANCE_RATIO * Math.hypot(to.x - from.x, to.y - from.y),
  );
  return new PathBuilder()
    .lineTo(from.x, from.y)
    .curveTo(
      polar(from.angleDeg, controlDistance, from),
      polar(to.angleDeg, controlDistance, to),
      to.x,
      to.y,
    )
    .toRoute();
}

/**
 * Returns the outline of a band along a polyline of x, y pairs. `halfWidthAt` returns the band's
 * half-width at a fraction of the way along it.
 */
export function bandOutline(
  points: readonly number[],
  halfWidthAt: (fraction: number) => number,
): readonly number[] {
  const [forwardEdge, returnEdge]: [number[], number[]] = [[], []];
  const last = points.length - 2;
  for (let i = 0; i <= last; i += 2) {
    const [x = 0, y = 0] = points.slice(i, i + 2);
    const [ax = x, ay = y] = points.slice(Math.max(0, i - 2));
    const [bx = x, by = y] = points.slice(Math.min(last, i + 2));
    const length = Math.hypot(bx - ax, by - ay) || 1;
    const half = halfWidthAt(i / last);
    const [dx, dy] = [(-(by - ay) / length) * half, ((bx - ax) / length) * half];
    forwardEdge.push(x + dx, y + dy);
    returnEdge.unshift(x - dx, y - dy);
  }
  return [...forwardEdge, ...returnEdge];
}

/** Draws a data transfer as a ribbon that widens toward its destination. */
export function drawRibbon(pen: Pen, { samples }: Route, widthPx: number): void {
  const band = bandOutline(samples, (fraction) => (widthPx / 2) * ribbonWidth(fraction));
  pen.withOwner(pen.owner, 0.5, () =>
    pen.poly('ribbon', 'tail', band, { fill: pen.colors.page }, true),
  );
}

/**
 * Draws `count` evenly spaced pages along a route. As `phase` goes from 0 to 1, each page moves to
 * the position of the next.
 */
export function drawPagesAlongRoute(
  pen: Pen,
  route: Route,
  {
    count,
    phase,
    scale,
  }: { readonly count: number; readonly phase: number; readonly scale: number },
): void {
  for (let i = 0; i < count; i++) {
    const fraction = (i + phase) / count;
    const { x, y } = pointOnRoute(route, fraction);
    // Fade each page in at the source and out at the destination.
    const opacity = Math.min(1, 8 * fraction, 8 * (1 - fraction));
    pen.withOwner(`${pen.owner}.${i}`, opacity, () =>
      drawGlyph(pen, 'page', x, y, { scale: scale * pageScale(fraction) }),
    );
  }
}
