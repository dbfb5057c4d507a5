import type { Rect } from '../drawing/display-list.ts';
import { insetRect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Emphasis } from './display.ts';
import type { ClusterLayout } from './layout/types.ts';
import { zonePowerPoint } from './zones.ts';

/** Outlines what is selected or hovered, and rings the power icon that would let writes resume. */
export function drawEmphases(
  pen: Pen,
  emphases: readonly Emphasis[],
  boxes: Readonly<Record<string, Rect>>,
  layout: ClusterLayout,
): void {
  const { colors } = pen;
  for (const { id, kind } of emphases) {
    const zone = layout.zones.find(({ az }) => az === id);
    const box = boxes[zone ? `zone:${id}` : id];
    if (kind === 'awaited') {
      const at = zone
        ? zonePowerPoint(zone)
        : (layout.nodes.get(id) ?? layout.instances.get(id))?.power;
      if (at)
        pen.circle(`awaited-${id}`, 'mark', at.x, at.y, 13, {
          stroke: colors.redoStroke,
          width: 2.5,
        });
    } else if (box) {
      const style = { stroke: colors.selected, width: kind === 'selected' ? 3 : 1.5 };
      pen.rect(`${kind}-${id}`, 'mark', insetRect(box, -1), Math.min(12, box.h / 4 + 1), style);
    }
  }
}
