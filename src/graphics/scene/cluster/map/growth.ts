/** Draws the groups by which the volume has grown, and where the latest has put its copies. */
import { interpolateNumber } from 'd3-interpolate';
import type { VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, insetRect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { PathBuilder } from '../../drawing/route.ts';
import { columnOf, type MapLayout } from './layout.ts';

/** A new column is only outlined, because it has no pages yet. */
export function drawNewColumns(
  pen: Pen,
  { groups, newGroups, isAdding }: VolumeMapModel,
  layout: MapLayout,
): void {
  const style = { stroke: pen.colors.text, width: layout.pitchPx < 6 ? 1 : 1.5 };
  const boxOf = (id: number): Rect => insetRect(columnOf(layout, id), style.width / 2);
  for (const id of newGroups) pen.rect(`new-${id}`, 'mark', boxOf(id), 1, style);
  if (isAdding) pen.rect('adding', 'mark', boxOf(groups.length), 1, { ...style, dash: [3, 2] });
}

export function drawLanding(pen: Pen, column: Rect, copies: readonly Rect[]): void {
  const from = { x: center(column).x, y: bottom(column) };
  const style = { stroke: pen.colors.text, width: 1.25 };
  for (const [k, to] of copies.map(center).entries()) {
    const bend = { x: from.x, y: interpolateNumber(from.y, to.y)(0.7) };
    const path = new PathBuilder().lineTo(from.x, from.y).curveTo(bend, bend, to.x, to.y);
    pen.poly(`landing-${k}`, 'mark', path.toRoute().samples, style);
  }
}
