import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { FailoverLayout } from './layout.ts';

/** Divides the chart's space into a title, and a plot with labels to its left and an axis below. */
export function chartFrame({ chart, px, isNarrow }: FailoverLayout) {
  const title = { ...chart, h: Math.max(16, px(26)) };
  const [gutterPx, axisPx] = [isNarrow ? 50 : Math.max(56, px(76)), Math.max(17, px(22))];
  const y = bottom(title) + px(6);
  return {
    title,
    plot: rect(chart.x + gutterPx, y, chart.w - gutterPx, bottom(chart) - axisPx - y),
  };
}

export function drawPlayhead(pen: Pen, plot: Rect, x: number): void {
  const points = [x, plot.y - 2, x, bottom(plot) + 2];
  pen.lines('playhead', 'mark', points, { stroke: pen.colors.selected, width: 2 });
}
