import type { Point } from '../drawing/display.ts';
import { pointBetween, polar } from '../drawing/geometry.ts';
import type { Hexagon } from './copies.ts';
import { type Honeycomb, reachOf } from './honeycomb.ts';
import type { QuestionViewport } from './question-room.ts';

/** Fingers need so much from one group to the next. */
const APART_PX = 44;
/** Closer together where there are many groups. */
const CLOSER = 0.85;
const MIN_SPACING_PX = 2;

/** A place on a hexagon that stands on a point: so many sides clockwise from its top. */
function onHexagon(origin: Point, r: number, sides: number): Point {
  const degrees = 60 * Math.floor(sides);
  return pointBetween(polar(degrees, r, origin), polar(degrees + 60, r, origin), sides % 1);
}

/** Places so far apart, on one hexagon around the other, as far as the room goes. */
function seatsApart(
  px: number,
  grid: Honeycomb,
  viewport: QuestionViewport,
  maxCount: number,
): readonly Hexagon[] {
  const { large, freeR } = grid;
  const half = {
    w: viewport.widthPx / 2 - px / 2,
    h: (viewport.captionY - viewport.top) / 2 - px / 2,
  };
  const seats: Hexagon[] = [];
  const farthest = reachOf(half.w, half.h);
  for (
    let r = freeR + px * 0.6;
    r < farthest && seats.length < maxCount;
    r += (px * 2) / Math.sqrt(3)
  ) {
    const aside = Math.max(1, Math.round(r / px));
    // The first is on the right, the others follow clockwise.
    const first = aside + Math.floor(aside / 2);
    for (let i = first; i < first + 6 * aside; i++) {
      const { x, y } = onHexagon(large, r, i / aside);
      const isIn = Math.abs(x - large.x) <= half.w && Math.abs(y - large.y) <= half.h;
      if (isIn) seats.push({ x, y, r: 0.48 * Math.min(px, r / aside) });
    }
  }
  return seats;
}

/** Where so many groups stand around the large one: as large as fingers need while there is room. */
export function seatsIn(
  grid: Honeycomb,
  viewport: QuestionViewport,
  count: number,
): readonly Hexagon[] {
  let px = APART_PX;
  let seats = seatsApart(px, grid, viewport, count);
  while (seats.length < count && px > MIN_SPACING_PX) {
    px *= CLOSER;
    seats = seatsApart(px, grid, viewport, count);
  }
  return seats.slice(0, count);
}
