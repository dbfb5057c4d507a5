import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, overlaps, rect, right } from '../drawing/geometry.ts';
import type { LandingLayout } from './layout.ts';
import { outsideLabelRect } from './node-card.ts';
import { buildWireRoutes, stemEnds } from './wires.ts';
import { isInsideZone } from './zones.ts';

const MARGIN_PX = 3;
/** The page's header ends here. */
const HEADER_PX = 52;

/** True if `box` lies outside the circle around the hexagon. */
export const clearsHexagon = (box: Rect, { center: { x, y }, r }: LandingLayout): boolean =>
  Math.hypot(clamp(x, box.x, right(box)) - x, clamp(y, box.y, bottom(box)) - y) > r;

/** Returns every area that the scene may draw on, whichever instance is the writer. */
function reservedAreas(layout: LandingLayout, az: Az): readonly Rect[] {
  const { cards, seats, zones } = layout;
  const { box, clientRow, client } = seats[az];
  const between = (a: Point, b: Point): Rect =>
    rect(Math.min(a.x, b.x), Math.min(a.y, b.y), Math.abs(a.x - b.x) + 1, Math.abs(a.y - b.y));
  const wirePoints = buildWireRoutes(layout).flatMap(({ samples }) =>
    samples.flatMap((x, k) => (k % 4 ? [] : rect(x, samples[k + 1] ?? 0, 1, 1))),
  );
  return [
    ...cards,
    ...cards.flatMap((card) => outsideLabelRect(card, layout) ?? []),
    ...zones.map((zone) => zone.box),
    box,
    clientRow,
    between(client, center(box)),
    between(...stemEnds(layout, az)),
    ...wirePoints,
  ];
}

/**
 * Returns the empty places of the given size in an AZ, on a grid of `step` around `near`, nearest
 * first.
 */
export function findFreeRects(
  layout: LandingLayout,
  az: Az,
  near: Point,
  [w, h]: readonly [number, number],
  [stepX, stepY]: readonly [number, number],
): readonly Rect[] {
  const reserved = reservedAreas(layout, az);
  const [left, top] = [near.x - w / 2, near.y - h / 2];
  const minY = Math.max(HEADER_PX, bottom(layout.seats.A.clientRow));
  const maxY = Math.max(...layout.cards.map(bottom)) + MARGIN_PX - h;
  const grid: Rect[] = [];
  for (let y = top - Math.floor((top - minY) / stepY) * stepY; y <= maxY; y += stepY)
    for (let x = MARGIN_PX + ((left - MARGIN_PX) % stepX); x + w < layout.widthPx; x += stepX)
      grid.push(rect(x, y, w, h));
  const distance = ({ x, y }: Rect): number => Math.hypot(x - left, 2 * (y - top));
  return grid
    .filter((box) => {
      const padded = insetRect(box, -MARGIN_PX);
      const isInZone = isInsideZone(padded, az, layout) && clearsHexagon(padded, layout);
      return isInZone && !reserved.some((area) => overlaps(area, padded));
    })
    .sort((a, b) => distance(a) - distance(b));
}
