/** Draws a storage node's row, apart from the records of its log, which scroll (`log.ts`). */
import type { ClusterModel, NodeModel } from '../../../analysis/cluster-model/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogColumns, NodePlace } from './layout/types.ts';
import { drawCard, drawLabels } from './machine.ts';
import { drawPageIcon } from './marks.ts';
import { drawSegments } from './segments/chips.ts';

/** Returns the center and height of the front page of a node's stack of pages. */
export function pageStack(disk: Rect) {
  const h = Math.min(36, disk.h - (disk.h > 30 ? 10 : 2));
  return { x: disk.x + Math.min(disk.w / 2, 24), y: center(disk).y + (h > 24 ? 1.5 : 0), h };
}

function drawPages(
  pen: Pen,
  { segments, rebuild, copied }: Pick<NodeModel, 'segments' | 'rebuild' | 'copied'>,
  disk: Rect,
): void {
  const { colors } = pen;
  if (segments.every(({ isTail }) => isTail) || disk.h < 10) return;
  const { x, y, h } = pageStack(disk);
  const stroke = copied === null ? colors.lineStrong : colors.gossipStroke;
  if (h > 24 && copied === null)
    drawPageIcon(pen, 'page-behind', { x: x + 6, y: y - 3 }, h, { stroke });
  drawPageIcon(pen, 'page', { x, y }, h, {
    stroke: rebuild ? colors.pageStroke : stroke,
  });
}

export function drawNodeRow(
  pen: Pen,
  node: Omit<NodeModel, 'marks' | 'scl' | 'wire'> & { readonly hasLog: boolean },
  place: NodePlace,
  columns: LogColumns,
  disk: ClusterModel['disk'],
  hasControls: boolean,
): void {
  const { colors } = pen;
  const { left, right } = columns;
  const { logY, box, isOpen } = place;
  drawCard(pen, node, place, isOpen);
  // A node without a log has its whole row for the note.
  const note =
    place.note && !node.hasLog && !isOpen ? { ...place.note, w: right - place.note.x } : place.note;
  drawLabels(pen, node, [node.id], { ...place, note }, hasControls);
  if (isOpen) return;
  if (node.hasLog)
    pen.lines('log', 'ruler', [left + 2, logY, right - 2, logY], {
      stroke: colors.line,
      width: 1.5,
    });
  if (node.copied !== null) {
    const track = rect(left, bottom(box) - (box.h < 40 ? 4 : 8), right - left, 3);
    pen.rect('copy-track', 'ruler', track, 1.5, { fill: colors.gossip }, 0.18);
    pen.rect('copied', 'ruler', { ...track, w: track.w * node.copied }, 1.5, {
      fill: colors.gossip,
    });
  }
  if (place.disk && disk !== 'pages') drawSegments(pen, node.segments, place.disk, disk);
  else if (place.disk) drawPages(pen, node, place.disk);
}
