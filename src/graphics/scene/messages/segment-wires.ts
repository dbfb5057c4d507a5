import type { Slot } from '../../../sim/aurora/volume/topology.ts';
import type { Point } from '../drawing/display-list.ts';
import { clamp, polar } from '../drawing/geometry.ts';
import type { HexagonLayout } from '../layout/layout-types.ts';
import { PathBuilder } from './route.ts';

const SLOT_ORDER = 'abcdef';
/** Where each sector looks, in slot order, in degrees clockwise from the top. */
const SECTOR_ANGLES_DEG = [330, 270, 210, 150, 90, 30] as const;
export const HEX_APOTHEM_RATIO = 0.866;
const GAP_PX = 8;

/**
 * How a wire leaves a sector and comes down to its node, for a hexagon above the first of the three zones: the
 * first two go around its outer side and beneath it, the last two over everything else.
 */
type WireShape = 'around' | 'beneath' | 'near' | 'next' | 'far' | 'farthest' | 'down';
const SIDE_ZONE_SHAPES: readonly WireShape[] = [
  'around',
  'beneath',
  'near',
  'next',
  'far',
  'farthest',
];
const MIDDLE_ZONE_SHAPES: readonly WireShape[] = [
  'farthest',
  'far',
  'down',
  'down',
  'far',
  'farthest',
];

/**
 * Both pulls of a curve: where the first is, told from the start, and how far above the end the last is. x grows
 * away from the side. The shares were searched for: with them no wires cross at any size of stage.
 */
function controlOffsets(
  shape: WireShape,
  dx: number,
  dy: number,
  unit: number,
  clearance: number,
): readonly [x: number, y: number, last: number] {
  switch (shape) {
    case 'around':
      // A third of the way along, the curve is as far aside as it gets: there both pulls weigh 0.444 and 0.282.
      return [
        (-clearance - 0.282 * dx) / 0.444,
        -8 * unit,
        clamp(dy * 0.1 - dx / 2, dy * 0.05, dy * 0.42),
      ];
    case 'beneath':
      return [-10 * unit, dy * 0.83, dy * 0.5];
    case 'near':
      return [dx * 0.41 - 5 * unit, dy * 0.38, dy * 0.37];
    case 'next':
      return [dx * 0.44 + 26 * unit, dy * 0.2, dy * 0.69];
    case 'far':
      return [dx * 0.4, 0, Math.max(dy * 0.3, dy - 30 * unit)];
    case 'farthest':
      return [dx * 0.34, -14 * unit, Math.max(dy * 0.3, dy - 20 * unit)];
    case 'down':
      return [dx / 2, dy * 0.3, dy * 0.5];
  }
}

/** Where the hexagon stands among the zones, and how much room it has at its outer side. */
export interface HexagonPosition {
  readonly zone: 'first' | 'middle' | 'last';
  readonly marginPx: number;
}

/** Wires that go around the hexagon keep so far from it, or use two thirds of the room. */
const CLEARANCE_PX = 50;

/** The way from a copy's sector to where its node takes messages. Ways of one group never cross. */
export function buildSegmentWire(
  { x, y, r }: HexagonLayout,
  { zone, marginPx }: HexagonPosition,
  slot: Slot,
  end: Point,
): PathBuilder {
  const k = Math.max(0, SLOT_ORDER.indexOf(slot));
  const start = polar(SECTOR_ANGLES_DEG[k] ?? 0, r * HEX_APOTHEM_RATIO + GAP_PX, { x, y });
  const isMirrored = zone === 'last' || (zone === 'middle' && k < 3);
  const side = isMirrored ? -1 : 1;
  const shape =
    zone === 'middle'
      ? MIDDLE_ZONE_SHAPES[k]
      : SIDE_ZONE_SHAPES[isMirrored ? SLOT_ORDER.length - 1 - k : k];
  const clearance =
    Math.min(CLEARANCE_PX, marginPx * 0.65) + r * HEX_APOTHEM_RATIO - Math.abs(start.x - x);
  const [dx, dy] = [(end.x - start.x) * side, end.y - start.y];
  const [outX, outY, last] = controlOffsets(shape ?? 'down', dx, dy, r / 100, clearance);
  return new PathBuilder(2)
    .lineTo(start.x, start.y)
    .curveTo(
      { x: start.x + side * outX, y: start.y + outY },
      { x: end.x, y: end.y - last },
      end.x,
      end.y,
    );
}
