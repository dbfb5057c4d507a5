/** Draws the writer in the repair picture, with the commits that it completes during the repair. */
import { least } from 'd3-array';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { center, pointBetween } from '../../../graphics/scene/drawing/geometry.ts';
import { hexagonCorners } from '../../../graphics/scene/drawing/hexagon.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { drawInstance } from '../../../graphics/scene/lesson-diagrams/instance.ts';
import { centeredRect } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { Hexagon } from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { isDownOrDestroyed, isNodeReachable } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import type { QuestionMoment } from '../question.ts';
import type { RepairLayout } from './layout.ts';

/** Draws the wire to a set's nearest corner. A redo record on it shows that writes are flowing. */
function drawWire(pen: Pen, box: Rect, set: Hexagon, isWriting: boolean): void {
  const { redo, redoStroke, ghost } = pen.colors;
  const from = center(box);
  const corners = hexagonCorners(set.r, set);
  const to = least(corners, ({ x, y }) => Math.hypot(x - from.x, y - from.y)) ?? set;
  const style = isWriting ? { stroke: redoStroke } : { stroke: ghost, dash: [2, 5] };
  pen.lines('line', 'edge', [from.x, from.y, to.x, to.y], { ...style, width: 1.75 });
  if (!isWriting) return;
  const record = centeredRect(pointBetween(from, to, 0.75), 11, 11);
  pen.rect('redo', 'mark', record, 2, { fill: redo, stroke: redoStroke, width: 1.25 });
}

export function drawWriter(
  pen: Pen,
  { writer, oldSet, newSet }: RepairLayout,
  { group }: QuestionMoment,
): void {
  if (!writer) return;
  const { instance, box } = writer;
  const isWriting = isNodeReachable(instance) && group.writesOk;
  pen.withOwner('old-wire', 1, () => drawWire(pen, box, oldSet, isWriting));
  if (newSet) pen.withOwner('new-wire', 1, () => drawWire(pen, box, newSet, isWriting));
  const [{ id }, { x, y }, dead] = [instance, center(box), isDownOrDestroyed(instance)];
  pen.withOwner(id, 1, () => {
    // The name goes above the center, to leave a line for the commits.
    drawInstance(pen, box, { name: '', isWriter: true, dead, hasWires: false });
    pen.text('name', id === 'W' ? 'Writer' : `Writer ${id}`, x, y - 2, {
      face: 'clientName',
      fill: dead ? pen.colors.failText : pen.colors.text,
      align: 'center',
    });
  });
}

export const commitCountText = ({ view }: QuestionMoment): string =>
  formatCount(view.counters.commits, 'commit');

/** The count changes too often to be part of a cached layer. */
export function drawCommitCount(pen: Pen, { writer }: RepairLayout, moment: QuestionMoment): void {
  if (!writer || !isNodeReachable(writer.instance)) return;
  const { x, y } = center(writer.box);
  pen.text('commits', commitCountText(moment), x, y + 13, {
    face: 'caption',
    fill: pen.colors.ackText,
    align: 'center',
  });
}
