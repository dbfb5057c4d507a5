import { interpolateNumber, quantize } from 'd3-interpolate';
import { pointRadial } from 'd3-shape';
import type { Point } from '../../../graphics/scene/drawing/display-list.ts';
import { sectorSide } from '../../../graphics/scene/drawing/hexagon.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { Hexagon } from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';

const ARC_STEPS = 32;
const ARROWHEAD_PX = 8;

/** Returns the direction of a slot's outer side, in radians clockwise from the top. */
function slotAngle(slot: string): number {
  const [a, b] = sectorSide(slot, 1);
  return Math.atan2(a.x + b.x, -(a.y + b.y));
}

/**
 * Draws a "gossip" arrow from one slot to another. The arrow passes above the hexagon, because a
 * spare node is drawn below it.
 */
export function drawGossipArc(pen: Pen, { x, y, r }: Hexagon, from: string, to: string): void {
  const { colors } = pen;
  const [start, end] = [slotAngle(from), slotAngle(to)];
  const pointAt = (angle: number, radius: number): Point => {
    const [dx, dy] = pointRadial(angle, radius);
    return { x: x + dx, y: y + dy };
  };
  const [edge, outer] = [r * 0.87 + 3, r + 10];
  const points = quantize(interpolateNumber(start, end), ARC_STEPS + 1).map((angle) =>
    pointAt(angle, outer),
  );
  const tip = pointAt(end, edge);
  const [left, right] = [-1, 1].map((side) =>
    pointAt(end + (side * 0.7 * ARROWHEAD_PX) / edge, edge + ARROWHEAD_PX),
  );
  const flatten = (all: readonly (Point | undefined)[]): readonly number[] =>
    all.flatMap((point) => (point ? [point.x, point.y] : []));
  const stroke = { stroke: colors.redoStroke, width: 2 };
  // Move the label toward the top if it would fall beside the hexagon, where the spare nodes are
  // drawn.
  const middle = (start + end) / 2;
  const isAtSide = Math.abs(Math.cos(middle)) < 0.1;
  const label = pointAt(
    isAtSide ? middle * (2 / 3) : middle,
    outer + 16 + 14 * Math.abs(Math.sin(middle)),
  );
  pen.withOwner('gossip', 1, () => {
    pen.poly('arc', 'edge', flatten([pointAt(start, edge), ...points, tip]), stroke);
    pen.poly('head', 'edge', flatten([left, tip, right]), stroke);
    pen.text('name', 'gossip', label.x, label.y + 5, {
      face: createCanvasFont('ui', 15, 650),
      fill: colors.redoText,
      align: 'center',
    });
  });
}
