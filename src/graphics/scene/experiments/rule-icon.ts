import type { Point } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import { sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';

const ICON_SHAPE = { r: 40, hole: 0.42, gap: 3, pairGap: 5 };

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
  const { text, ghost } = pen.colors;
  if (slots.length === 0) {
    for (const dx of [-0.8, 0.1])
      for (const dy of [-0.74, 0.04])
        pen.rect(
          `volume ${dx} ${dy}`,
          'sector',
          rect(x + dx * r, y + dy * r, r * 0.7, r * 0.7),
          3,
          {
            fill: text,
          },
        );
    return;
  }
  for (const slot of 'abcdef') {
    const style = slots.includes(slot) ? { fill: text } : { stroke: ghost, width: 1, dash: [2, 3] };
    pen.path(slot, 'sector', sectorPath(slot, ICON_SHAPE), [x, y, r / ICON_SHAPE.r], style);
  }
}
