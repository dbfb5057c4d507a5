import type { Point } from '../drawing/display.ts';
import { polar } from '../drawing/geometry.ts';
import { type Route, Tracer } from '../travel/route.ts';
import type { Hexagon } from './copies.ts';

/** Where each copy looks, in slot order, in degrees clockwise from the top. */
const FACING = [330, 270, 210, 150, 90, 30] as const;
const APOTHEM = 0.866;

/** How the string to a copy bows, from the nearest pair to the farthest: where it leaves, and both its pulls. */
const BOWS = [
  { out: 9, first: [0, 40], last: [-6, -52] },
  { out: 25, first: [120, 8], last: [92, 0] },
  { out: 40, first: [250, 0], last: [176, 44] },
] as const;
const BOW_OF = [0, 1, 2, 2, 1, 0] as const;

/** The ways from whoever writes, above the hexagon, to its six copies, in slot order. */
export function stringsOf(hexagon: Hexagon, from: Point, k: number): readonly Route[] {
  return FACING.map((degrees, i) => {
    const side = i < 3 ? -1 : 1;
    const bow = BOWS[BOW_OF[i] ?? 0] ?? BOWS[0];
    const end = polar(degrees, hexagon.r * APOTHEM + 9 * k, hexagon);
    const start = { x: from.x + side * bow.out * k, y: from.y };
    const pull = (at: Point, [dx, dy]: readonly [number, number]): Point => ({
      x: at.x + side * dx * k,
      y: at.y + dy * k,
    });
    return new Tracer()
      .to(start.x, start.y)
      .curve(pull(start, bow.first), pull(end, bow.last), end.x, end.y)
      .route();
  });
}
