import type { TruncationRangeView } from '../../../sim/aurora/volume/control-views.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';

/** True if the LSN lies in a range that recovery annulled. */
export const isInAnnulledRange = ({ above, upTo }: TruncationRangeView, lsn: Lsn): boolean =>
  above < lsn && lsn <= upTo;

/**
 * Draws an annulled LSN range as a hatched block. A segment that has not yet received the
 * truncation gets only a dashed outline, around the records it still holds.
 */
export function drawAnnulledRange(
  pen: Pen,
  name: string,
  box: Rect,
  isKnownToSegment: boolean,
): void {
  const { colors } = pen;
  if (isKnownToSegment) pen.hatch(`${name}-hatch`, box, 0, colors.failStroke, 0.75, 4);
  pen.rect(`${name}-frame`, 'state', box, 0, {
    stroke: colors.failStroke,
    width: 1,
    ...(isKnownToSegment ? {} : { dash: [2, 2] }),
  });
}
