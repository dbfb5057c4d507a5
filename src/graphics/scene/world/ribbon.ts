import { interpolateNumber } from 'd3-interpolate';
import type { Point } from '../drawing/display.ts';
import { polar } from '../drawing/geometry.ts';
import { drawGlyph } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { pointOn, type Route, Tracer } from '../travel/route.ts';

/** A side of something: its middle, and whither it looks, in degrees clockwise from the top. */
export interface Side extends Point {
  readonly facing: number;
}

/** How far a ribbon goes straight on before it turns: a share of its way, and at least so much. */
const BOW = 0.42;

const ribbonWidth = interpolateNumber(0.3, 1);
const sheetScale = interpolateNumber(0.75, 1.25);

/** From one side to another: it leaves and comes at right angles. */
export function ribbonRoute(from: Side, to: Side, minPx: number): Route {
  const bow = Math.max(minPx, BOW * Math.hypot(to.x - from.x, to.y - from.y));
  return new Tracer()
    .to(from.x, from.y)
    .curve(polar(from.facing, bow, from), polar(to.facing, bow, to), to.x, to.y)
    .route();
}

/** The outline of a band along points, two numbers each; `halfAt`: half its width at a share of them. */
export function bandAlong(
  points: readonly number[],
  halfAt: (share: number) => number,
): readonly number[] {
  const [forwardEdge, back]: [number[], number[]] = [[], []];
  const last = points.length - 2;
  for (let i = 0; i <= last; i += 2) {
    const [x = 0, y = 0] = points.slice(i, i + 2);
    const [ax = x, ay = y] = points.slice(Math.max(0, i - 2));
    const [bx = x, by = y] = points.slice(Math.min(last, i + 2));
    const length = Math.hypot(bx - ax, by - ay) || 1;
    const half = halfAt(i / last);
    const [dx, dy] = [(-(by - ay) / length) * half, ((bx - ax) / length) * half];
    forwardEdge.push(x + dx, y + dy);
    back.unshift(x - dx, y - dy);
  }
  return [...forwardEdge, ...back];
}

/** Content on its way: it widens to where it goes. */
export function drawRibbon(pen: Pen, { samples }: Route, widthPx: number): void {
  const band = bandAlong(samples, (share) => (widthPx / 2) * ribbonWidth(share));
  pen.for(pen.owner, 0.5, () => pen.poly('ribbon', 'tail', band, { fill: pen.colors.page }, true));
}

/** Sheets on a ribbon, evenly apart; `moved`: how far each has come to the place of the next, from 0 to 1. */
export function drawPagesAlongRoute(
  pen: Pen,
  route: Route,
  {
    count,
    moved,
    scale,
  }: { readonly count: number; readonly moved: number; readonly scale: number },
): void {
  for (let i = 0; i < count; i++) {
    const share = (i + moved) / count;
    const { x, y } = pointOn(route, share);
    // It comes out of one thing, and goes into another.
    const strength = Math.min(1, 8 * share, 8 * (1 - share));
    pen.for(`${pen.owner}.${i}`, strength, () =>
      drawGlyph(pen, 'page', x, y, { scale: scale * sheetScale(share) }),
    );
  }
}
