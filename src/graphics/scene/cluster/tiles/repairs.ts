/** Draws a repair as a copy that travels from its source to its target, as far as it has been copied. */
import type { Point } from '../../drawing/display-list.ts';
import { clamp, interpolatePoint, rectAround } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';

export interface RepairWay {
  readonly from: Point;
  readonly to: Point;
}

/** The more repairs there are, the fainter is each one's line, so that they never hide the tiles. */
export function drawWay(pen: Pen, { from, to }: RepairWay, repairCount: number): void {
  const style = {
    stroke: pen.colors.gossipStroke,
    width: 1,
    alpha: clamp(3 / repairCount, 0.1, 0.6),
  };
  pen.poly('way', 'edge', [from.x, from.y, to.x, to.y], style);
}

/** An arrowhead shows the direction in a still picture, and a rim lifts the copy off the tiles. */
export function drawTraveler(pen: Pen, { from, to }: RepairWay, copied: number, sidePx: number) {
  const { gossip: fill, text: stroke } = pen.colors;
  const sideShare = sidePx / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  const ahead = (sides: number) =>
    interpolatePoint(from, to)(Math.min(1, copied + sides * sideShare));
  const [{ x, y }, base, tip] = [ahead(0), ahead(0.85), ahead(1.6)];
  const [dx, dy] = [(base.y - tip.y) / 2, (tip.x - base.x) / 2];
  const corners = [tip.x, tip.y, base.x + dx, base.y + dy, base.x - dx, base.y - dy];
  pen.polygon('tip', 'mark', corners, { fill });
  const box = rectAround({ x, y }, sidePx);
  pen.rect('traveler', 'mark', box, sidePx / 5, { fill, stroke, width: sidePx / 10 });
}
