import type { Gap } from '../../../analysis/metrics/charts/period.ts';
import { capitalize } from '../../../text/format.ts';
import type { PlotArea } from '../chart-kit/plot-area.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { mixColors } from '../theme/color.ts';
import { canvasFonts } from '../theme/fonts.ts';

const LABEL_MARGIN_PX = 4;

const nameOf = ({ kind }: Gap): string => (kind === 'outage' ? 'Writes stopped' : 'No commits');

export const describeGap = (gap: Gap): string => `${nameOf(gap)}: ${gap.cause}`;

/** Shades each gap across a chart's panels. Its label is as long as its width allows. */
export function drawGaps(pen: Pen, gaps: readonly Gap[], { xOf, y, h }: PlotArea): void {
  const { band, fail, failText, muted } = pen.colors;
  for (const [i, gap] of gaps.entries()) {
    const isOutage = gap.kind === 'outage';
    const box = rect(xOf(gap.fromUs), y, Math.max(1, xOf(gap.toUs) - xOf(gap.fromUs)), h);
    const fill = mixColors(band, isOutage ? fail : muted, 0.1);
    pen.rect(`gap ${i}`, 'band', box, 0, { fill });
    const label = [
      describeGap(gap),
      capitalize(gap.cause),
      nameOf(gap),
      ...(isOutage ? ['Outage'] : []),
    ].find((text) => pen.measure(text, canvasFonts.dense.font) <= box.w - 2 * LABEL_MARGIN_PX);
    if (label)
      pen.text(`gap ${i} cause`, label, box.x + box.w / 2, box.y + 14, {
        face: 'dense',
        fill: isOutage ? failText : muted,
        align: 'center',
      });
  }
}
