import type { Point } from './display-list.ts';
import { hexagonPath, sectorPath } from './hexagon.ts';
import type { Pen } from './pen.ts';

/**
 * Draws a small hexagon that marks a durable write. The segments whose acks formed the quorum are
 * green.
 */
export function drawQuorumBadge(
  pen: Pen,
  { x, y }: Point,
  r: number,
  ackedSlots: readonly string[],
): void {
  const { colors } = pen;
  const at = [x, y, 1] as const;
  const shape = { r: r * 0.84, hole: 0.42, gap: r * 0.07, pairGap: r * 0.11 };
  const outline = { fill: colors.stage, stroke: colors.ackStroke, width: Math.max(1.25, r * 0.07) };
  pen.path('seal', 'seal', hexagonPath(r), at, outline);
  for (const slot of 'abcdef') {
    const style = ackedSlots.includes(slot)
      ? { fill: colors.ack }
      : { stroke: colors.ghost, width: 1 };
    pen.path(`seal ${slot}`, 'sector', sectorPath(slot, shape), at, style);
  }
}
