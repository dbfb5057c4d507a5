import type { Point, Rect } from '../drawing/display-list.ts';
import { center as middle, pointBetween, polar } from '../drawing/geometry.ts';
import { PathBuilder, type Route } from '../messages/route.ts';
import type { LandingLayout } from './layout.ts';

/** Where each sector of the hexagon looks, in slot order, in degrees clockwise from the top. */
const SECTOR_ANGLES = [330, 270, 210, 150, 90, 30] as const;
const APOTHEM = Math.cos(Math.PI / 6);
/** Between the hexagon and the end of a wire. */
const GAP_PX = 10;
/** How far a wire keeps to the way that its sector looks, as a share of its length. */
const BEND_RATIO = 0.55;

/** Where the line from a point to the middle of a plate meets its edge. */
function edgeIntersection(card: Rect, from: Point): Point {
  const to = middle(card);
  const [dx, dy] = [from.x - to.x, from.y - to.y];
  const fraction = Math.min(
    dx === 0 ? 1 : card.w / 2 / Math.abs(dx),
    dy === 0 ? 1 : card.h / 2 / Math.abs(dy),
  );
  return pointBetween(to, from, fraction);
}

/** One even bend: a tracer's curves have two points that pull. */
function quadraticRoute(from: Point, control: Point, to: Point): Route {
  const towards = (end: Point): Point => pointBetween(end, control, 2 / 3);
  return new PathBuilder()
    .lineTo(from.x, from.y)
    .curveTo(towards(from), towards(to), to.x, to.y)
    .toRoute();
}

/** The way from the quorum to each plate, in slot order. */
export function buildWireRoutes({ cards, center, r }: LandingLayout): readonly Route[] {
  return cards.map((card, k) => {
    const facing = SECTOR_ANGLES[k] ?? 0;
    const from = polar(facing, r * APOTHEM + GAP_PX, center);
    const to = middle(card);
    const distanceTo = ({ x, y }: Point): number => Math.hypot(x - from.x, y - from.y);
    // On a phone the plate is so close that the bend would otherwise lie inside it.
    const bend = Math.min(
      distanceTo(to) * BEND_RATIO,
      distanceTo(edgeIntersection(card, from)) * 0.9,
    );
    const control = polar(facing, bend, from);
    return quadraticRoute(from, control, edgeIntersection(card, control));
  });
}

/** Between two copies, around the quorum. */
export function routeBetweenNodes(
  { cards, center, r }: LandingLayout,
  from: number,
  to: number,
): Route {
  const [a, b] = [cards[from], cards[to]].map((card) => (card ? middle(card) : center));
  if (!a || !b) return new PathBuilder().lineTo(center.x, center.y).toRoute();
  const [mx, my] = [(a.x + b.x) / 2 - center.x, (a.y + b.y) / 2 - center.y];
  const off = Math.hypot(mx, my);
  // Opposite each other: below the quorum.
  const direction = off < 1 ? { x: 0, y: 1 } : { x: mx / off, y: my / off };
  const radius = Math.max(off, r * 1.7);
  const control = { x: center.x + direction.x * radius, y: center.y + direction.y * radius };
  return quadraticRoute(a, control, b);
}
