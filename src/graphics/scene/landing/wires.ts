import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Point } from '../drawing/display-list.ts';
import {
  bottom,
  clamp,
  center as middle,
  pointBetween,
  polar,
  right,
} from '../drawing/geometry.ts';
import { PathBuilder, type Route } from '../drawing/route.ts';
import type { LandingLayout } from './layout.ts';

/** The direction that each sector faces, in slot order, in degrees clockwise from the top. */
const SECTOR_ANGLES = [330, 270, 210, 150, 90, 30] as const;
const APOTHEM = Math.cos(Math.PI / 6);
/** The gap between the hexagon and the start of a wire. */
const GAP_PX = 10;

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

/** Builds the route from the hexagon to each node card, in slot order, clear of the instances. */
export function buildWireRoutes({ cards, center, r, seats }: LandingLayout): readonly Route[] {
  return cards.map((card, k) => {
    const from = polar(SECTOR_ANGLES[k] ?? 0, r * APOTHEM + GAP_PX, center);
    const innerX = clamp(center.x, card.x, right(card));
    if (card.y > center.y) {
      const to = { x: innerX + (middle(card).x - innerX) / 2, y: card.y };
      const y = Math.min((from.y + to.y) / 2, seats.B.box.y - 2 * GAP_PX);
      return quadraticRoute(from, { x: innerX, y: Math.max(from.y, y) }, to);
    }
    const y = clamp(bottom(seats.A.box) + GAP_PX, middle(card).y, bottom(card) - GAP_PX);
    const to = { x: innerX, y };
    return quadraticRoute(from, { x: pointBetween(from, to, 0.3).x, y }, to);
  });
}

/** The direction of the hexagon's corner that an AZ's instance is linked to. */
const stemDegrees = (az: Az): number => (az === 'B' ? 180 : 0);

/** Returns the ends of the link from an AZ's instance to the hexagon. */
export function stemEnds({ seats, center, r }: LandingLayout, az: Az): readonly [Point, Point] {
  const { box } = seats[az];
  const corner = polar(stemDegrees(az), r, center);
  const x = clamp(corner.x, box.x + box.h / 2, right(box) - box.h / 2);
  return [{ x, y: clamp(corner.y, box.y, bottom(box)) }, corner];
}

/** Returns the ends of the link from the client to an AZ's instance. */
export function clientWireEnds({ seats }: LandingLayout, az: Az): readonly [Point, Point] {
  const { box, client } = seats[az];
  return [client, { x: client.x, y: clamp(client.y, box.y, bottom(box)) }];
}

/** The routes that the messages of one AZ's instance travel along. */
export interface InstanceRoutes {
  readonly fromClient: Route;
  /** Along the instance's link, around the hexagon and out along each wire, in slot order. */
  readonly toNodes: readonly Route[];
}

const pathThrough = (points: readonly Point[]): PathBuilder =>
  points.reduce((path, { x, y }) => path.lineTo(x, y), new PathBuilder());

export function buildInstanceRoutes(
  layout: LandingLayout,
  az: Az,
  wires: readonly Route[],
): InstanceRoutes {
  const start = stemDegrees(az);
  const toNodes = wires.map(({ samples }, k) => {
    const turn = (((SECTOR_ANGLES[k] ?? 0) - start + 540) % 360) - 180;
    const corners = Array.from({ length: Math.ceil(Math.abs(turn) / 60) }, (_, i) =>
      polar(start + 60 * i * Math.sign(turn), layout.r + GAP_PX / APOTHEM, layout.center),
    );
    const path = pathThrough([stemEnds(layout, az)[0], ...corners]);
    path.points.push(...samples);
    return path.toRoute();
  });
  return { fromClient: pathThrough(clientWireEnds(layout, az)).toRoute(), toNodes };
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
