import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, polar, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';

/** A distance that reaches past the edge of any screen. */
const FAR_PX = 4_000;

/** Three wedges around a center: AZ A on the left, B below, and C on the right. */
interface ZoneWedges {
  readonly center: Point;
  readonly narrow: boolean;
  /** The direction of the border between C and B. By default, the wedges are equal. */
  readonly borderDegrees?: number;
}

/** Returns an AZ's angular range, in degrees clockwise from the top. */
const zoneAngles = (az: Az, { borderDegrees: border = 120 }: ZoneWedges) =>
  (({ A: [360 - border, 360], B: [border, 360 - border], C: [0, border] }) as const)[az];

/**
 * Returns an AZ's background polygon: a wedge around the origin, inset to leave a gap between
 * neighboring AZs.
 */
export function zonePolygon(az: Az, wedges: ZoneWedges): readonly Point[] {
  const [from, to] = zoneAngles(az, wedges);
  const gap = wedges.narrow ? 2.5 : 4;
  const middle = (from + to) / 2;
  // The two inset edges meet at this point.
  const apex = polar(middle, gap / Math.sin(Math.PI / 3));
  const farCorner = (degrees: number, side: number): Point =>
    polar(degrees, FAR_PX, polar(degrees + 90 * side, gap));
  return [apex, farCorner(from, 1), polar(middle, FAR_PX * 2), farCorner(to, -1)];
}

/** True if all of `box` lies in the AZ's wedge. */
export function isInsideZone(box: Rect, az: Az, wedges: ZoneWedges): boolean {
  const [from, to] = zoneAngles(az, wedges);
  const { center } = wedges;
  return [box.x, right(box)].every((x) =>
    [box.y, bottom(box)].every((y) => {
      const degrees = ((Math.atan2(x - center.x, center.y - y) * 180) / Math.PI + 360) % 360;
      return degrees > from && degrees < to;
    }),
  );
}

/**
 * Draws the backgrounds of the three Availability Zones. The gaps between them continue the
 * hexagon's gaps to the edges of the screen.
 */
export function drawZones(pen: Pen, wedges: ZoneWedges): void {
  const { center } = wedges;
  for (const az of ['A', 'B', 'C'] as const) {
    const outline = zonePolygon(az, wedges).flatMap(({ x, y }) => [center.x + x, center.y + y]);
    pen.withOwner(`zone:${az}`, 1, () =>
      pen.poly('area', 'band', outline, { fill: pen.colors.band }, true),
    );
  }
}
