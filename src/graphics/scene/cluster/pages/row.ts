import type { TimeRange } from '../../../../analysis/events/period.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { LogRow } from '../columns/axis.ts';
import type { FrameDisplay } from '../display.ts';

/** A closed node whose row shows its page on disk, in one frame. */
export interface PageRow extends LogRow {
  readonly page: Rect;
  readonly display: FrameDisplay;
}

/** Returns the share of `span` that has passed. With reduced motion, nothing leaves its start. */
export const progressIn = (span: TimeRange | null, display: FrameDisplay): number =>
  span && span.toUs > span.fromUs && !display.reducedMotion
    ? clamp((display.shownUs - span.fromUs) / (span.toUs - span.fromUs), 0, 1)
    : 0;
