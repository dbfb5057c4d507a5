import type { Point, Rect } from '../drawing/display-list.ts';
import { center as middle, pointBetween, polar } from '../drawing/geometry.ts';
import { PathBuilder, type Route } from '../messages/route.ts';
import type { LandingLayout } from './layout.ts';

/** The direction that each sector faces, in slot order, in degrees clockwise from the top. */
const SECTOR_ANGLES = [330, 270, 210, 150, 90, 30] as const;
const APOTHEM = Math.cos(Math.PI / 6);
/** The gap between the hexagon and the start of a wire. */
const GAP_PX = 10;
/**
 * How far a wire's control point lies in the direction that its sector faces, as a fraction of the
 * distance to the card.
 */
const BEND_RATIO = 0.55;

/** Returns the point where the line from `from` to the card's center crosses the card's edge. */
function edgeIntersection(card: Rect, from: Point): Point {
  const to = middle(card);
  const [dx, dy] = [from.x - to.x, from.y - to.y];
  const fraction = Math.min(
    dx === 0 ? 1 : card.w / 2 / Math.abs(dx),
    dy === 0 ? 1 : card.h / 2 / Math.abs(dy),
  );
  return pointBetween(to, from, fraction);
}

/**
 * Returns a quadratic Bézier route. `PathBuilder` draws only cubic curves, so the quadratic control
 * point is converted to the two equivalent cubic control points.
 */
function quadraticRoute(from: Point, control: Point, to: Point): Route {
  const towards = (end: Point): Point => pointBetween(end, control, 2 / 3);
  return new PathBuilder()
    .lineTo(from.x, from.y)
    .curveTo(towards(from), towards(to), to.x, to.y)
    .toRoute();
}

/** Builds the route from the hexagon to each node card, in slot order. */
export function buildWireRoutes({ cards, center, r }: LandingLayout): readonly Route[] {
  return cards.map((card, k) => {
    const facing = SECTOR_ANGLES[k] ?? 0;
    const from = polar(facing, r * APOTHEM + GAP_PX, center);
    const to = middle(card);
    const distanceTo = ({ x, y }: Point): number => Math.hypot(x - from.x, y - from.y);
    // On a phone, the card is so close that the control point would otherwise fall inside it.
    const bend = Math.min(
      distanceTo(to) * BEND_RATIO,
      distanceTo(edgeIntersection(card, from)) * 0.9,
    );
    const control = polar(facing, bend, from);
    return quadraticRoute(from, control, edgeIntersection(card, control));
  });
}

/** Returns a route between two storage nodes that curves around the hexagon. */
export function routeBetweenNodes(
  { cards, center, r }: LandingLayout,
  from: number,
  to: number,
): Route {
  const [a, b] = [cards[from], cards[to]].map((card) => (card ? middle(card) : center));
  if (!a || !b) return new PathBuilder().lineTo(center.x, center.y).toRoute();
  const [mx, my] = [(a.x + b.x) / 2 - center.x, (a.y + b.y) / 2 - center.y];
  const off = Math.hypot(mx, my);
  // If the nodes are directly opposite each other, pass below the hexagon.
  const direction = off < 1 ? { x: 0, y: 1 } : { x: mx / off, y: my / off };
  const radius = Math.max(off, r * 1.7);
  const control = { x: center.x + direction.x * radius, y: center.y + direction.y * radius };
  return quadraticRoute(a, control, b);
}
