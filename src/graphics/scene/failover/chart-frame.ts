import { formatNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { FailoverLayout } from './layout.ts';

/** Outages differ by tenths of a second, which `formatSpan` would round away. */
export const formatOutage = (us: number): string =>
  us < 99_500 ? formatSpan(us) : `${formatNumber(Math.round(us / 1e5) / 10)}\u00a0s`;

/** Divides the chart's space into a title, and a plot with labels to its left and an axis below. */
export function chartFrame({ chart, px, isNarrow }: FailoverLayout) {
  const title = { ...chart, h: Math.max(16, px(26)) };
  const [gutterPx, axisPx] = [isNarrow ? 54 : Math.max(56, px(76)), Math.max(17, px(22))];
  const y = bottom(title) + px(6);
  return {
    title,
    plot: rect(chart.x + gutterPx, y, chart.w - gutterPx, bottom(chart) - axisPx - y),
  };
}

/** The line leaves out the middle of each of `rows`, where their labels are. */
export function drawPlayhead(pen: Pen, plot: Rect, x: number, rows: readonly Rect[] = []): void {
  const { selected } = pen.colors;
  const gaps = rows.flatMap((row) =>
    [-8, 8].map((dy) => clamp(center(row).y + dy, row.y, bottom(row))),
  );
  const points = [plot.y - 2, ...gaps, bottom(plot)].flatMap((y) => [x, y]);
  pen.lines('playhead', 'mark', points, { stroke: selected, width: 2, cap: 'butt' });
  pen.rect('playhead-knob', 'mark', rect(x - 5, bottom(plot) - 2, 10, 6), 3, { fill: selected });
}
