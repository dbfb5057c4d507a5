import type { Rect } from '../drawing/display-list.ts';
import { insetRect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Emphasis } from './display.ts';
import type { ClusterLayout } from './layout/types.ts';
import { zonePowerPoint } from './zones.ts';

const OUTLINE_PX = { selected: 3, hover: 1.5, changed: 1.5, awaited: 2.5 };

function powerPoint({ zones, nodes, instances }: ClusterLayout, id: string) {
  const zone = zones.find(({ az }) => az === id);
  return zone ? zonePowerPoint(zone) : (nodes.get(id) ?? instances.get(id))?.power;
}

/** Outlines what is selected, hovered or changed, and rings the icon that lets writes resume. */
export function drawEmphases(
  pen: Pen,
  emphases: readonly Emphasis[],
  boxes: Readonly<Record<string, Rect>>,
  layout: ClusterLayout,
): void {
  const { colors } = pen;
  for (const { id, kind } of emphases) {
    const box = kind === 'awaited' ? null : (boxes[id] ?? boxes[`zone:${id}`]);
    const power = kind === 'awaited' && powerPoint(layout, id);
    const style = {
      stroke: kind === 'changed' ? colors.text : colors.selected,
      width: OUTLINE_PX[kind],
    };
    if (power)
      pen.circle(`awaited-${id}`, 'mark', power.x, power.y, 13, {
        ...style,
        stroke: colors.redoStroke,
      });
    if (box)
      pen.rect(`${kind}-${id}`, 'mark', insetRect(box, -1), Math.min(12, box.h / 4 + 1), style);
  }
}
