import { drawMarkLabel } from '../cluster/subject/mark-label.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogLayout } from './log-layout.ts';

/** Returns a box around each stretch of visible columns that hold one of these records. */
function boxesAround(layout: LogLayout, lsns: readonly number[]): readonly Rect[] {
  const { columns, from, to, xOf, top } = layout;
  const boxes: Rect[] = [];
  for (let k = from; k < to; k++) {
    const column = columns[k];
    if (column?.kind !== 'record' || !lsns.includes(column.entry.lsn)) continue;
    const last = boxes.at(-1);
    const x = last && last.x + last.w > xOf(k) - 1 ? (boxes.pop()?.x ?? 0) : xOf(k);
    boxes.push(rect(x, top, xOf(k + 1) - x, layout.bottom - top));
  }
  return boxes;
}

/** Outlines the columns of the user's own write. Its label stands between two zones, clear of the rows. */
export function drawMarkedWrite(pen: Pen, layout: LogLayout): void {
  const { options, cluster, left, right, top } = layout;
  if (!options.marked) return;
  const boxes = boxesAround(layout, options.marked.lsns);
  for (const [k, box] of boxes.entries())
    pen.rect(`marked-${k}`, 'frame', box, 6, { stroke: pen.colors.text, width: 2 });
  const [[first], [zone]] = [boxes, cluster.zones];
  if (!first || !zone) return;
  const anchor = { ...first, y: bottom(zone.band), h: 6 };
  const area = rect(left, top, right - left, layout.bottom - top);
  drawMarkLabel(pen, options.marked.label, anchor, boxes, area);
}
