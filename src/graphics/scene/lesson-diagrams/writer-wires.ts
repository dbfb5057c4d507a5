import type { Point } from '../drawing/display-list.ts';
import { polar } from '../drawing/geometry.ts';
import { PathBuilder, type Route } from '../drawing/route.ts';
import type { Hexagon } from './segments.ts';

/** The direction that each sector faces, in slot order, in degrees clockwise from the top. */
const SECTOR_ANGLES_DEG = [330, 270, 210, 150, 90, 30] as const;
const HEX_APOTHEM_RATIO = 0.866;

/**
 * The Bézier curves of the three mirrored pairs of wires, from the pair nearest the writer to the
 * farthest. `startDx` is the horizontal offset of the start, and `first` and `last` are the offsets
 * of the two control points.
 */
const WIRE_CURVES = [
  { startDx: 9, first: [0, 40], last: [-6, -52] },
  { startDx: 25, first: [120, 8], last: [92, 0] },
  { startDx: 40, first: [250, 0], last: [176, 44] },
] as const;
const CURVE_BY_SLOT = [0, 1, 2, 2, 1, 0] as const;

/** Returns the routes from the writer, above the hexagon, to the six segments, in slot order. */
export function writerWireRoutes(hexagon: Hexagon, from: Point, scale: number): readonly Route[] {
  return SECTOR_ANGLES_DEG.map((degrees, i) => {
    const side = i < 3 ? -1 : 1;
    const curve = WIRE_CURVES[CURVE_BY_SLOT[i] ?? 0] ?? WIRE_CURVES[0];
    const end = polar(degrees, hexagon.r * HEX_APOTHEM_RATIO + 9 * scale, hexagon);
    const start = { x: from.x + side * curve.startDx * scale, y: from.y };
    const controlPoint = (at: Point, [dx, dy]: readonly [number, number]): Point => ({
      x: at.x + side * dx * scale,
      y: at.y + dy * scale,
    });
    return new PathBuilder()
      .lineTo(start.x, start.y)
      .curveTo(controlPoint(start, curve.first), controlPoint(end, curve.last), end.x, end.y)
      .toRoute();
  });
}
