import { cross } from 'd3-array';
import type { Point } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawGroupHexagon } from '../lesson-diagrams/group-hexagon.ts';

/**
 * Draws a quorum rule as a hexagon with its occupied slots filled. If `slots` is empty, draws
 * mirrored MySQL's two pairs of volumes instead.
 */
export function drawQuorumRuleIcon(
  pen: Pen,
  slots: readonly string[],
  { x, y }: Point,
  r: number,
): void {
  const sectors = [...'abcdef'].map(
    (slot) => ({ slot, appearance: slots.includes(slot) ? 'full' : 'empty' }) as const,
  );
  if (slots.length > 0) drawGroupHexagon(pen, { x, y, r }, sectors);
  else
    for (const [dx, dy] of cross([-0.8, 0.1], [-0.74, 0.04])) {
      const box = rect(x + dx * r, y + dy * r, r * 0.7, r * 0.7);
      pen.rect(`volume ${dx} ${dy}`, 'sector', box, 3, { fill: pen.colors.text });
    }
}
