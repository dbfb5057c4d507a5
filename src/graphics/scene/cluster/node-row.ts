/** Draws a storage node's row, apart from the records of its log, which scroll (`log.ts`). */
import type { ClusterModel, NodeModel, RowSelection } from '../../../analysis/cluster/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, insetRect, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogColumns, NodePlace } from './layout/types.ts';
import { cardRadius, drawCard, drawLabels } from './machine.ts';
import { drawPageIcon, drawTag, fitText, font, TAG_FONT, tagWidth } from './marks.ts';
import { hasLanes } from './pages/moving-record.ts';
import { drawSegments } from './segments/chips.ts';
import { drawValuePage } from './values/word.ts';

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
    stroke: rebuild?.isCached === false ? colors.pageStroke : stroke,
  });
}

function drawDisk(
  pen: Pen,
  node: Pick<NodeModel, 'segments' | 'rebuild' | 'copied' | 'diskValue' | 'merge' | 'diskNotice'>,
  place: NodePlace,
  disk: ClusterModel['disk'],
): void {
  const { pageStroke, ackStroke, lineStrong } = pen.colors;
  const unread = node.merge ? ackStroke : lineStrong;
  const stroke = node.rebuild?.isCached === false ? pageStroke : unread;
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
    pen.rect('checkbox', 'mark', rect(x - r, y - r, 2 * r, 2 * r), 4, { fill, stroke, width: 2 });
    const check = [x - r / 2, y, x - r / 8, y + r * 0.4, x + r / 2, y - r * 0.4];
    if (isSelected) pen.poly('check', 'mark', check, { stroke: card, width: 2.25 });
  }
  const text = fitText(pen, tag, TAG_FONT, box.w / 2);
  const w = tagWidth(pen, text);
  if (text) drawTag(pen, text, rect(center(box).x - w / 2, box.y - 12, w, 20), 'page');
}

/** On a phone, a page gives its upper half to a note that does not fit beside it. */
function withNoteSpace(pen: Pen, { note }: Pick<NodeModel, 'note'>, place: NodePlace): NodePlace {
  const { valuePage: page, note: line, logY, box } = place;
  const isStacked = logY > center(box).y + 2;
  if (!isStacked || !note || !page || !line || fitText(pen, note.wordings, font(12, 600), line.w))
    return place;
  const y = center(line).y + 7;
  return {
    ...place,
    note: { ...line, w: page.x + page.w - line.x },
    valuePage: { ...page, y, h: bottom(box) - y - 2 },
  };
}

/** In a tall row, a read's records travel where its note would stand, and its copy counts them. */
const withFreeLane = <N extends Pick<NodeModel, 'note' | 'rebuild'>>(
  node: N,
  place: NodePlace,
): N =>
  node.rebuild?.copy && node.note?.tone === 'page' && place.valuePage && hasLanes(place)
    ? { ...node, note: null }
    : node;

export function drawNodeRow(
  pen: Pen,
  node: Omit<NodeModel, 'marks' | 'scl' | 'wire'> & { readonly hasLog: boolean },
  row: NodePlace,
  columns: LogColumns,
  disk: ClusterModel['disk'],
  hasControls: boolean,
): void {
  const { colors } = pen;
  const place = withNoteSpace(pen, node, row);
  const { left, right } = columns;
  const { logY, box, isOpen } = place;
  drawCard(pen, node, place, isOpen);
  // A node without a log has its whole row for the note.
  const note =
    place.note && !node.hasLog && !isOpen ? { ...place.note, w: right - place.note.x } : place.note;
  drawLabels(pen, withFreeLane(node, place), [node.id], { ...place, note }, hasControls);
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
  drawDisk(pen, node, place, disk);
}
