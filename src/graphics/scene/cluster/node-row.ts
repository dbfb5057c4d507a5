/** Draws a storage node's row, apart from the records of its log, which scroll (`log.ts`). */
import type {
  ClusterModel,
  NodeModel,
  SegmentModel,
} from '../../../analysis/cluster-model/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogColumns, NodePlace } from './layout/types.ts';
import { drawCard, drawLabels } from './machine.ts';
import { baselineAt, drawPageIcon, fitText, font, textColor } from './marks.ts';

const CHIP_PX = 46;
/** A chip of this width still holds one digit. */
const MIN_CHIP_PX = 13;
const MIN_PREFIXED_CHIP_PX = 32;

/** Returns a chip for each segment that fits. The followed one always does. */
export function segmentChips(
  segments: readonly SegmentModel[],
  disk: Rect,
  mode: ClusterModel['disk'],
) {
  const sharePx = Math.floor((disk.w + 2) / segments.length);
  const pitch = mode === 'all segments' ? clamp(sharePx, MIN_CHIP_PX, CHIP_PX) : CHIP_PX;
  const fitting = Math.max(1, Math.floor((disk.w + 2) / pitch));
  const count = segments.length > fitting ? Math.max(1, fitting - 1) : fitting;
  const skipped = Math.max(0, segments.findIndex(({ isFollowed }) => isFollowed) + 1 - count);
  const [w, h] = [Math.min(disk.w, pitch - 2), Math.min(26, disk.h)];
  return segments.slice(skipped, skipped + count).map((segment, k) => ({
    segment,
    box: rect(disk.x + k * pitch, center(disk).y - h / 2, w, h),
  }));
}

/** A tail segment has no pages, so its chip is only an outline. */
function drawSegment(
  pen: Pen,
  { id, group, isFollowed, isTail, problem }: SegmentModel,
  box: Rect,
): void {
  const { colors } = pen;
  const [face, tint, ink] = isFollowed
    ? [font(12, 700), colors.redo, colors.redoText]
    : [font(12), colors.record, colors.muted];
  const { x, y } = center(box);
  const fill = problem ? textColor(colors, problem.tone === 'fail' ? 'fail' : 'warn') : ink;
  if (isTail) pen.rect(`segment-${id}`, 'chip', box, 5, { stroke: colors.ghost, dash: [2, 3] });
  else pen.rect(`segment-${id}`, 'chip', box, 5, { fill: tint }, 0.24);
  const iconPx = problem?.icon ? 14 : 0;
  if (problem?.icon) drawIcon(pen, problem.icon, box.x + 9, y, 12, fill);
  // Chips of one width all have the prefix or all lack it, although their digits differ in width.
  const prefixed = box.w < MIN_PREFIXED_CHIP_PX ? [] : [`PG ${group}`];
  const text = fitText(pen, [...prefixed, `${group}`], face, box.w - iconPx - 2);
  pen.text(`segment-${id}-name`, text, x + iconPx / 2, baselineAt(y, face), {
    face,
    fill,
    align: 'center',
  });
}

function drawSegments(
  pen: Pen,
  segments: readonly SegmentModel[],
  disk: Rect,
  mode: ClusterModel['disk'],
): void {
  if (disk.h < 9) return;
  const chips = segmentChips(segments, disk, mode);
  for (const { segment, box } of chips) drawSegment(pen, segment, box);
  const face = font(12);
  const more = segments.length - chips.length;
  const x = Math.max(disk.x, ...chips.map(({ box }) => box.x + box.w)) + 4;
  const text = more > 0 ? fitText(pen, [`+${more}`], face, disk.x + disk.w - x) : '';
  pen.text('more-segments', text, x, baselineAt(center(disk).y, face), {
    face,
    fill: pen.colors.muted,
  });
}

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
