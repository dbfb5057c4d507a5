import type { Point, Rect } from '../drawing/display.ts';
import { center as middle, pointBetween, polar } from '../drawing/geometry.ts';
import { type Route, Tracer } from '../travel/route.ts';
import type { LandingLayout } from './layout.ts';

/** Where each sector of the hexagon looks, in slot order, in degrees clockwise from the top. */
const FACING = [330, 270, 210, 150, 90, 30] as const;
const APOTHEM = Math.cos(Math.PI / 6);
/** Between the hexagon and the end of a wire. */
const GAP_PX = 10;
/** How far a wire keeps to the way that its sector looks, as a share of its length. */
const BEND = 0.55;

/** Where the line from a point to the middle of a plate meets its edge. */
function edgeOf(card: Rect, from: Point): Point {
  const to = middle(card);
  const [dx, dy] = [from.x - to.x, from.y - to.y];
  const share = Math.min(
    dx === 0 ? 1 : card.w / 2 / Math.abs(dx),
    dy === 0 ? 1 : card.h / 2 / Math.abs(dy),
  );
  return pointBetween(to, from, share);
}

/** One even bend: a tracer's curves have two points that pull. */
function arc(from: Point, pull: Point, to: Point): Route {
  const towards = (end: Point): Point => pointBetween(end, pull, 2 / 3);
  return new Tracer().to(from.x, from.y).curve(towards(from), towards(to), to.x, to.y).route();
}

/** The way from the quorum to each plate, in slot order. */
export function wiresOf({ cards, center, r }: LandingLayout): readonly Route[] {
  return cards.map((card, k) => {
    const facing = FACING[k] ?? 0;
    const from = polar(facing, r * APOTHEM + GAP_PX, center);
    const to = middle(card);
    const distanceTo = ({ x, y }: Point): number => Math.hypot(x - from.x, y - from.y);
    // On a phone the plate is so close that the bend would otherwise lie inside it.
    const bend = Math.min(distanceTo(to) * BEND, distanceTo(edgeOf(card, from)) * 0.9);
    const control = polar(facing, bend, from);
    return arc(from, control, edgeOf(card, control));
  });
}

/** Between two copies, around the quorum. */
export function routeBetweenNodes(
  { cards, center, r }: LandingLayout,
  from: number,
  to: number,
): Route {
  const [a, b] = [cards[from], cards[to]].map((card) => (card ? middle(card) : center));
  if (!a || !b) return new Tracer().to(center.x, center.y).route();
  const [mx, my] = [(a.x + b.x) / 2 - center.x, (a.y + b.y) / 2 - center.y];
  const off = Math.hypot(mx, my);
  // Opposite each other: below the quorum.
  const direction = off < 1 ? { x: 0, y: 1 } : { x: mx / off, y: my / off };
  const out = Math.max(off, r * 1.7);
  const control = { x: center.x + direction.x * out, y: center.y + direction.y * out };
  return arc(a, control, b);
}
