import type { Slot } from '../../../sim/aurora/volume/topology.ts';
import type { Point } from '../drawing/display.ts';
import { clamp, polar } from '../drawing/geometry.ts';
import type { HexagonPlace } from '../layout/layout-types.ts';
import { Tracer } from './route.ts';

const ORDER = 'abcdef';
/** Where each sector looks, in slot order, in degrees clockwise from the top. */
const FACING = [330, 270, 210, 150, 90, 30] as const;
export const APOTHEM = 0.866;
const GAP_PX = 8;

/**
 * How a wire leaves a sector and comes down to its node, for a hexagon above the first of the three zones: the
 * first two go around its outer side and beneath it, the last two over everything else.
 */
type WireShape = 'around' | 'beneath' | 'near' | 'next' | 'far' | 'farthest' | 'down';
const FROM_SIDE: readonly WireShape[] = ['around', 'beneath', 'near', 'next', 'far', 'farthest'];
const FROM_MIDDLE: readonly WireShape[] = ['farthest', 'far', 'down', 'down', 'far', 'farthest'];

/**
 * Both pulls of a curve: where the first is, told from the start, and how far above the end the last is. x grows
 * away from the side. The shares were searched for: with them no wires cross at any size of stage.
 */
function pullsOf(
  shape: WireShape,
  dx: number,
  fall: number,
  u: number,
  aside: number,
): readonly [x: number, y: number, last: number] {
  switch (shape) {
    case 'around':
      // A third of the way along, the curve is as far aside as it gets: there both pulls weigh 0.444 and 0.282.
      return [
        (-aside - 0.282 * dx) / 0.444,
        -8 * u,
        clamp(fall * 0.1 - dx / 2, fall * 0.05, fall * 0.42),
      ];
    case 'beneath':
      return [-10 * u, fall * 0.83, fall * 0.5];
    case 'near':
      return [dx * 0.41 - 5 * u, fall * 0.38, fall * 0.37];
    case 'next':
      return [dx * 0.44 + 26 * u, fall * 0.2, fall * 0.69];
    case 'far':
      return [dx * 0.4, 0, Math.max(fall * 0.3, fall - 30 * u)];
    case 'farthest':
      return [dx * 0.34, -14 * u, Math.max(fall * 0.3, fall - 20 * u)];
    case 'down':
      return [dx / 2, fall * 0.3, fall * 0.5];
  }
}

/** Where the hexagon stands among the zones, and how much room it has at its outer side. */
export interface Stand {
  readonly zone: 'first' | 'middle' | 'last';
  readonly marginPx: number;
}

/** Wires that go around the hexagon keep so far from it, or use two thirds of the room. */
const ASIDE_PX = 50;

/** The way from a copy's sector to where its node takes messages. Ways of one group never cross. */
export function strandOf(
  { x, y, r }: HexagonPlace,
  { zone, marginPx }: Stand,
  slot: Slot,
  end: Point,
): Tracer {
  const k = Math.max(0, ORDER.indexOf(slot));
  const start = polar(FACING[k] ?? 0, r * APOTHEM + GAP_PX, { x, y });
  const isMirrored = zone === 'last' || (zone === 'middle' && k < 3);
  const side = isMirrored ? -1 : 1;
  const shape =
    zone === 'middle' ? FROM_MIDDLE[k] : FROM_SIDE[isMirrored ? ORDER.length - 1 - k : k];
  const aside = Math.min(ASIDE_PX, marginPx * 0.65) + r * APOTHEM - Math.abs(start.x - x);
  const [dx, fall] = [(end.x - start.x) * side, end.y - start.y];
  const [outX, outY, last] = pullsOf(shape ?? 'down', dx, fall, r / 100, aside);
  return new Tracer(2)
    .to(start.x, start.y)
    .curve(
      { x: start.x + side * outX, y: start.y + outY },
      { x: end.x, y: end.y - last },
      end.x,
      end.y,
    );
}
