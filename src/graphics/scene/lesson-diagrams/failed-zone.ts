import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Pen } from '../drawing/pen.ts';
import { diagonalIntersections } from '../drawing/sector-hatch.ts';
import type { LandingLayout } from '../landing/layout.ts';
import { zonePolygon } from '../landing/zones.ts';

const HATCH_PITCH_PX = 17;

/** Draws an AZ that is down: its wedge is darkened, and hatched below the client's row. */
export function drawFailedZone(pen: Pen, layout: LandingLayout, az: Az): void {
  const { colors } = pen;
  const { center, seats, widthPx, heightPx } = layout;
  const wedge = zonePolygon(az, layout);
  const outline = wedge.flatMap(({ x, y }) => [center.x + x, center.y + y]);
  const top = seats.A.client.y + 22 - center.y;
  const strokes: number[] = [];
  const reach = widthPx + heightPx;
  for (let at = -reach; at <= reach; at += HATCH_PITCH_PX) {
    const ends = diagonalIntersections(wedge, at);
    if (!ends || ends.every(({ y }) => y <= top)) continue;
    for (const { x, y } of ends) {
      const low = Math.max(y, top);
      strokes.push(center.x + (low === y ? x : at - top), center.y + low);
    }
  }
  pen.withOwner(`zone:${az}`, 1, () => {
    pen.poly('down', 'band', outline, { fill: colors.bandDown }, true);
    pen.lines('hatch', 'state', strokes, { stroke: colors.failStroke, width: 1 }, 0.35);
  });
}
