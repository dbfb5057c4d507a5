/** Draws a repair as a copy that travels from its source to its target, as far as it has been copied. */
import type { Point } from '../../drawing/display-list.ts';
import { clamp, pointBetween, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';

export interface RepairWay {
  readonly from: Point;
  readonly to: Point;
}

/** The length of a traveling copy's trail, in sides of its square. */
const TRAIL_SIDES = 3;

/** The more repairs there are, the fainter is each one's line, so that they never hide the tiles. */
export function drawWay(pen: Pen, { from, to }: RepairWay, repairCount: number): void {
  const style = { stroke: pen.colors.gossipStroke, width: 1 };
  pen.withOwner(pen.owner, clamp(3 / repairCount, 0.1, 0.6), () =>
    pen.poly('way', 'edge', [from.x, from.y, to.x, to.y], style),
  );
}

/** The trail shows the direction in a still picture, and the rim lifts the copy off the tiles. */
export function drawTraveler(pen: Pen, { from, to }: RepairWay, copied: number, sidePx: number) {
  const { gossip: fill, text: stroke } = pen.colors;
  const { x, y } = pointBetween(from, to, copied);
  const side = sidePx / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  const tip = pointBetween(from, to, Math.max(0, copied - TRAIL_SIDES * side));
  const [dx, dy] = [(from.y - to.y) * side * 0.4, (to.x - from.x) * side * 0.4];
  pen.withOwner(pen.owner, 0.6, () =>
    pen.poly('trail', 'mark', [tip.x, tip.y, x + dx, y + dy, x - dx, y - dy], { fill }, true),
  );
  const box = rect(x - sidePx / 2, y - sidePx / 2, sidePx, sidePx);
  pen.rect('traveler', 'mark', box, sidePx / 5, { fill, stroke, width: sidePx / 10 });
}
