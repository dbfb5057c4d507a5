/** Draws a storage node's segments, each as a chip with the name of its protection group. */
import type { ClusterModel, SegmentModel } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, clamp, rect, right } from '../../drawing/geometry.ts';
import { drawIcon } from '../../drawing/icons.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { textColor } from '../marks.ts';

const CHIP_PX = 46;
/** “PG” can be read as “page”, so a name of this width says “group”. */
const SPELLED_NAME_PX = 50;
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
  const minPx = mode === 'all segments' ? MIN_CHIP_PX : CHIP_PX;
  const pitch = clamp(sharePx, minPx, SPELLED_NAME_PX + 10);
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
function drawSegment(pen: Pen, segment: SegmentModel, box: Rect): void {
  const { id, group, isFollowed, isTail, problem } = segment;
  const { colors } = pen;
  const [face, tint, ink] = isFollowed
    ? [font(12, 700), colors.selected, colors.text]
    : [font(12), colors.record, colors.muted];
  const { x, y } = center(box);
  const fill = problem ? textColor(colors, problem.tone === 'fail' ? 'fail' : 'warn') : ink;
  if (isTail) pen.rect(`segment-${id}`, 'chip', box, 5, { stroke: colors.ghost, dash: [2, 3] });
  else pen.rect(`segment-${id}`, 'chip', box, 5, { fill: tint, alpha: 0.24 });
  const iconPx = problem?.icon ? 14 : 0;
  if (problem?.icon) drawIcon(pen, problem.icon, box.x + 9, y, 12, fill);
  // Only the chip's width decides which prefix is shown. Measuring the text would label equal chips
  // differently, because digits differ in width.
  const prefix = box.w - iconPx < SPELLED_NAME_PX ? 'PG' : 'group';
  const prefixed = box.w < MIN_PREFIXED_CHIP_PX ? [] : [`${prefix} ${group}`];
  pen.label(`segment-${id}-name`, [...prefixed, `${group}`], x + iconPx / 2, y, {
    face,
    fill,
    align: 'center',
    fitWidth: box.w - iconPx - 2,
  });
}

export function drawSegments(
  pen: Pen,
  segments: readonly SegmentModel[],
  disk: Rect,
  mode: ClusterModel['disk'],
): void {
  if (disk.h < 9) return;
  const chips = segmentChips(segments, disk, mode);
  for (const { segment, box } of chips) drawSegment(pen, segment, box);
  const more = segments.length - chips.length;
  const x = Math.max(disk.x, ...chips.map(({ box }) => box.x + box.w)) + 4;
  if (more > 0)
    pen.label('more-segments', `+${more}`, x, center(disk).y, { fitWidth: right(disk) - x });
}
