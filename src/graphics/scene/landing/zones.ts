import type { MeasureText, Point } from '../drawing/display-list.ts';
import { polar } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { type LandingLayout, POWER_ICON_PX, type ZoneLabel } from './layout.ts';

/** A distance that reaches past the edge of any screen. */
const FAR_PX = 4_000;
/**
 * The angular range of each AZ, in degrees clockwise from the top. Each range runs between two
 * corners of the hexagon.
 */
const ZONE_ANGLES = { A: [240, 360], B: [120, 240], C: [0, 120] } as const;

/**
 * Returns an AZ's background polygon: a 120° wedge around the origin, inset to leave a gap between
 * neighboring AZs.
 */
export function zonePolygon(az: keyof typeof ZONE_ANGLES, narrow: boolean): readonly Point[] {
  const [from, to] = ZONE_ANGLES[az];
  const gap = narrow ? 2.5 : 4;
  const middle = (from + to) / 2;
  // The two inset edges meet at this point.
  const apex = polar(middle, gap / Math.sin(Math.PI / 3));
  const farCorner = (degrees: number, side: number): Point =>
    polar(degrees, FAR_PX, polar(degrees + 90 * side, gap));
  return [apex, farCorner(from, 1), polar(middle, FAR_PX * 2), farCorner(to, -1)];
}

/** The width of a zone's label with its power icon. */
export const zoneLabelWidth = ({ az, prefix }: ZoneLabel, measure: MeasureText): number =>
  measure(`${prefix} `, canvasFonts.client.font) +
  measure(az, canvasFonts.clientName.font) +
  POWER_ICON_PX +
  9;

/**
 * Draws the three Availability Zones and their labels. The gaps between them continue the hexagon's
 * gaps to the edges of the screen.
 */
export function drawZones(
  pen: Pen,
  { center, narrow, zones }: Pick<LandingLayout, 'center' | 'narrow' | 'zones' | 'short'>,
): void {
  const { colors } = pen;
  for (const az of ['A', 'B', 'C'] as const) {
    const outline = zonePolygon(az, narrow).flatMap(({ x, y }) => [center.x + x, center.y + y]);
    pen.withOwner(`zone:${az}`, 1, () =>
      pen.poly('area', 'band', outline, { fill: colors.band }, true),
    );
  }
  for (const zone of zones) {
    const { az, x, y, prefix } = zone;
    pen.withOwner(`zone:${az}`, 1, () => {
      const prefixWidth = pen.measure(`${prefix} `, canvasFonts.client.font);
      const width = zoneLabelWidth(zone, pen.measure);
      const left = x - width / 2;
      pen.text('word', prefix, left, y + 5, { face: 'client', fill: colors.muted });
      pen.text('name', az, left + prefixWidth, y + 5, { face: 'clientName', fill: colors.muted });
      drawIcon(pen, 'power', left + width - POWER_ICON_PX / 2, y, POWER_ICON_PX + 2, colors.faint);
    });
  }
}
