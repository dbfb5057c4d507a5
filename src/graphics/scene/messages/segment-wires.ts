import type { Slot } from '../../../sim/aurora/volume/topology.ts';
import type { Point } from '../drawing/display-list.ts';
import { clamp, polar } from '../drawing/geometry.ts';
import { PathBuilder } from '../drawing/route.ts';
import type { HexagonLayout } from '../layout/layout-types.ts';

const SLOT_ORDER = 'abcdef';
/**
 * The direction that each sector of the hexagon faces, in slot order, in degrees clockwise from the
 * top.
 */
const SECTOR_ANGLES_DEG = [330, 270, 210, 150, 90, 30] as const;
export const HEX_APOTHEM_RATIO = 0.866;
const GAP_PX = 8;

/**
 * The shape of the wire from a hexagon sector down to its storage node. If the hexagon is above the
 * leftmost or rightmost zone, `around` passes around the side that faces the edge of the screen,
 * and `beneath` passes under the hexagon. `far` and `farthest` pass above all the other wires.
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
 * Returns the offsets of a wire's two Bézier control points: the first point's x and y relative to
 * the start, and the second point's height above the end. Positive x points away from the hexagon's
 * outer side. The coefficients were found by a search, so that no wires cross at any viewport size.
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
      // The curve is farthest to the side about a third of the way along. There, its x offset is
      // roughly 0.444 times that of the first control point plus 0.282 times `dx`.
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

/**
 * The zone above which the hexagon is drawn, and the free space between the hexagon and the edge of
 * the viewport (`marginPx`).
 */
export interface HexagonPosition {
  readonly zone: 'first' | 'middle' | 'last';
  readonly marginPx: number;
}

/**
 * The distance that a wire keeps from the hexagon when passing around it. It is capped at about two
 * thirds of the available margin.
 */
const CLEARANCE_PX = 50;

/**
 * Builds the wire from a segment's sector of the hexagon to its storage node. The wires of one
 * protection group never cross.
 */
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
