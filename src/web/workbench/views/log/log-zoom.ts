import type { ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import { END_SPACE_PX, type LogLayout } from '../../../../graphics/scene/log/log-layout.ts';

/**
 * Returns the number of columns to hide past the right edge after a gesture that changes the column
 * width to `nextColumnPx`. The result is fractional, so that small movements add up.
 */
export function scrollColumnsAfter(
  layout: LogLayout,
  scrollColumns: number,
  step: ZoomStep,
  nextColumnPx: number,
): number {
  const { columns, columnPx, from, to, left, right, xOf } = layout;
  const endX = right - END_SPACE_PX;
  // An annulled range is several columns wide.
  const length = columns.length - (to - from) + Math.round((xOf(to) - xOf(from)) / columnPx);
  // This is negative for a log that does not fill the picture.
  const overflowAt = (px: number): number => length - Math.floor((endX - left) / px);
  const anchor = Math.min(scrollColumns, overflowAt(columnPx)) + (endX - step.from.x) / columnPx;
  return clamp(
    anchor - (endX - step.to.x) / nextColumnPx,
    0,
    Math.max(0, overflowAt(nextColumnPx)),
  );
}
