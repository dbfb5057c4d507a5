/** Draws a storage node's row, apart from the records of its log, which scroll (`log.ts`). */
import type { ClusterModel, NodeModel, RowSelection } from '../../../analysis/cluster/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, insetRect, rect, rectAround } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { hasWordLane, MEMORY_GAP_PX } from './layout/nodes.ts';
import type { LogColumns, NodePlace } from './layout/types.ts';
import { cardRadius, drawCard, drawLabels } from './machine.ts';
import { drawPageIcon, drawTag, TAG_FONT, tagWidth } from './marks.ts';
import { drawSegments } from './segments/chips.ts';
import { drawBuiltPage, drawValuePage } from './values/word.ts';

function drawPages(pen: Pen, { segments, rebuild, copied }: RowNode, disk: Rect): void {
  const { colors } = pen;
  if (segments.every(({ isTail }) => isTail) || disk.h < 10) return;
  const h = Math.min(36, disk.h - (disk.h > 30 ? 10 : 2));
  const [x, y] = [center(disk).x - (h > 24 ? 3 : 0), center(disk).y + (h > 24 ? 1.5 : 0)];
  const stroke = copied === null ? colors.lineStrong : colors.gossipStroke;
  if (h > 24 && copied === null)
    drawPageIcon(pen, 'page-behind', { x: x + 6, y: y - 3 }, h, { stroke });
  drawPageIcon(pen, 'page', { x, y }, h, {
    stroke: rebuild?.isCached === false ? colors.pageStroke : stroke,
  });
}

function drawDisk(pen: Pen, node: RowNode, place: NodePlace, disk: ClusterModel['disk']): void {
  const stroke = pen.colors[node.rebuild?.isCached === false ? 'pageStroke' : 'lineStrong'];
  // A page that absorbs its records changes between events.
  if (node.merge && node.diskValue && place.valuePage) return;
  if (place.disk && disk !== 'pages') drawSegments(pen, node.segments, place.disk, disk);
  else if (place.valuePage && (node.diskValue || node.diskNotice))
    drawValuePage(pen, 'page', node.diskValue ?? null, place.valuePage, stroke);
  else if (place.disk) drawPages(pen, node, place.disk);
}

export function drawSelection(pen: Pen, selection: RowSelection, place: NodePlace): void {
  const { isSelected, hasCheckbox, tag = [] } = selection;
  const { box, power } = place;
  const { selected, card, lineStrong } = pen.colors;
  if (isSelected)
    pen.rect('selection', 'mark', insetRect(box, -1), cardRadius(place) + 1, {
      stroke: selected,
      width: 3,
    });
  if (hasCheckbox && power) {
    const { x, y } = power;
    const r = Math.min(box.h < 40 ? 7 : 9, box.h / 2 - 2);
    const [fill, stroke] = isSelected ? [selected, selected] : [card, lineStrong];
    pen.rect('checkbox', 'mark', rectAround(power, 2 * r), 4, { fill, stroke, width: 2 });
    const check = [x - r / 2, y, x - r / 8, y + r * 0.4, x + r / 2, y - r * 0.4];
    if (isSelected) pen.poly('check', 'mark', check, { stroke: card, width: 2.25 });
  }
  const text = pen.fit(tag, TAG_FONT, box.w / 2);
  const w = tagWidth(pen, text);
  if (text) drawTag(pen, text, rect(center(box).x - w / 2, box.y - 12, w, 20), 'page');
}

type RowNode = Omit<NodeModel, 'marks' | 'scl' | 'wire'> & {
  readonly hasLog: boolean;
};

/** Draws the page that the node has built. During a read, the moving copy takes its place. */
function drawMemory(pen: Pen, { builtValue, rebuild, diskValue }: RowNode, memory: Rect): void {
  if (!diskValue) return;
  const x = memory.x - MEMORY_GAP_PX / 2;
  pen.lines('tiers', 'ruler', [x, memory.y, x, bottom(memory)], { stroke: pen.colors.line });
  if (!builtValue || rebuild?.copy) return;
  const { value, isBehind } = builtValue;
  // An earlier copy recedes, or its value would read as the newest one of the row.
  const { card, nodeLine, muted } = pen.colors;
  const faded = { pageTint: card, pageStroke: nodeLine, pageText: muted };
  if (isBehind && !rebuild)
    drawBuiltPage(pen.recolored(faded), 'built', value, memory, ['last read']);
  else drawBuiltPage(pen, 'built', value, memory, rebuild && !isBehind ? ['current'] : []);
}

/** A routine note gives way to a record or a page that passes over it. */
function isNoteCovered({ note, rebuild }: RowNode, place: NodePlace): boolean {
  if (note?.isInLane) return hasWordLane(place);
  if (note?.tone !== 'page' || !rebuild || !place.valuePage) return false;
  const isAboveLog = (place.note?.x ?? 0) > place.valuePage.x;
  return isAboveLog || (!rebuild.copy && !!place.memory && hasWordLane(place));
}

export function drawNodeRow(
  pen: Pen,
  node: RowNode,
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
    place.note && !node.hasLog && !isOpen && !place.valuePage
      ? { ...place.note, w: right - place.note.x }
      : place.note;
  const labeled = isNoteCovered(node, place) ? { ...node, note: null } : node;
  drawLabels(pen, labeled, [node.id], { ...place, note }, hasControls);
  if (isOpen) return;
  if (node.hasLog)
    pen.lines('log', 'ruler', [left + 2, logY, right - 2, logY], {
      stroke: colors.line,
      width: 1.5,
    });
  if (node.copied !== null) {
    const track = rect(left, bottom(box) - (box.h < 40 ? 4 : 8), right - left, 3);
    pen.rect('copy-track', 'ruler', track, 1.5, { fill: colors.gossip, alpha: 0.18 });
    pen.rect('copied', 'ruler', { ...track, w: track.w * node.copied }, 1.5, {
      fill: colors.gossip,
    });
  }
  drawDisk(pen, node, place, disk);
  if (place.memory) drawMemory(pen, node, place.memory);
}
