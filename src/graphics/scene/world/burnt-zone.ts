import type { Pen } from '../drawing/pen.ts';
import { crossings } from '../drawing/sector-hatch.ts';
import { thirdOf } from '../landing/ground.ts';
import type { LandingLayout, ZoneName } from '../landing/layout.ts';

const PITCH_PX = 17;

/** A whole zone without power: its third is dark, and hatched below the line of the client. */
export function drawBurnt(pen: Pen, layout: LandingLayout, az: ZoneName['az']): void {
  const { colors } = pen;
  const { center, client, narrow, widthPx, heightPx } = layout;
  const third = thirdOf(az, narrow);
  const outline = third.flatMap(({ x, y }) => [center.x + x, center.y + y]);
  const top = client.y + 22 - center.y;
  const strokes: number[] = [];
  const reach = widthPx + heightPx;
  for (let at = -reach; at <= reach; at += PITCH_PX) {
    const ends = crossings(third, at);
    if (!ends || ends.every(({ y }) => y <= top)) continue;
    for (const { x, y } of ends) {
      const low = Math.max(y, top);
      strokes.push(center.x + (low === y ? x : at - top), center.y + low);
    }
  }
  pen.for(`zone:${az}`, 1, () => {
    pen.poly('down', 'band', outline, { fill: colors.bandDown }, true);
    pen.lines('hatch', 'state', strokes, { stroke: colors.failStroke, width: 1 }, 0.35);
  });
}
