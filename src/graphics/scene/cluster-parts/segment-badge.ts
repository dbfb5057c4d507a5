import type { ClusterView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { isDownOrPartitioned, segmentStatus } from '../../../status/components/segments.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';

/**
 * Returns the short text beside the status icon: the hydration percentage, the damaged page, or an
 * empty string.
 */
function badgeText({ percent, damage, state }: SegmentView): string {
  const [damaged] = damage;
  if (state === 'hydrating' && percent !== null) return `${percent}%`;
  return damaged ? `page ${damaged.page}` : '';
}

const ICON_PX = 13;

/**
 * Draws a segment's status at the right end of its log track, plus "F" or "T" if the volume has
 * full and tail segments. Returns the width used. Down and partitioned states are left to the
 * storage node's own badge.
 */
export function drawSegmentBadge(
  pen: Pen,
  view: ClusterView,
  segment: SegmentView,
  end: number,
  y: number,
  availablePx: number,
): number {
  const { colors } = pen;
  const status = segmentStatus(view, segment);
  const { icon, tone } = status;
  let x = end;
  if (view.volume.model === 'full-tail') {
    const kind = segment.kind === 'full' ? 'F' : 'T';
    x -= pen.text('kind', kind, x, y, { face: 'dense', fill: colors.pageText, align: 'right' }) + 5;
  }
  if (icon === null || isDownOrPartitioned(status) || status.name === 'catching up') return end - x;
  const fill = { warn: colors.warnText, fail: colors.failText, healthy: colors.muted }[tone];
  const text = badgeText(segment);
  if (text && pen.measure(text, canvasFonts.dense.font) + ICON_PX + 4 <= availablePx / 2)
    x -= pen.text('state', text, x, y, { face: 'dense', fill, align: 'right' }) + 3;
  drawIcon(pen, icon, x - ICON_PX / 2, y - 4.5, ICON_PX, fill);
  return end - x + ICON_PX + 5;
}
