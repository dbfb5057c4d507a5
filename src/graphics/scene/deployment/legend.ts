import { formatNumber } from '../../../text/format.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { FONTS } from './fonts.ts';
import { lineStyle, type PlotData, type PlotScale, plotY } from './plots.ts';

const LEGEND_LINE_PX = 15;

export const formatMetricValue = (value: number): string =>
  formatNumber(value, { maximumFractionDigits: value < 10 ? 1 : 0 });

/** Names the bands or lines of a plot at its right edge. */
export function drawLegend(
  pen: Pen,
  data: PlotData,
  plot: Rect,
  scale: PlotScale,
  seconds: number,
): void {
  const { colors } = pen;
  const until = Math.floor(seconds);
  const entries =
    data.kind === 'metric'
      ? data.lines.map(({ source, values }) => {
          const value = values[Math.min(until, values.length) - 1] ?? null;
          const text = value === null ? '–' : formatMetricValue(value);
          const { stroke: fill } = lineStyle(colors, source);
          return {
            text: source === 'cluster' ? text : `${source}: ${text}`,
            fill,
            y: plotY(plot, scale, value ?? 0) + 4,
          };
        })
      : (
          [
            ['succeeded', colors.ackText],
            ['failed', colors.failText],
            ['hanging', colors.muted],
          ] as const
        )
          .filter(([key]) => data.seconds.slice(0, until).some((counts) => counts[key] > 0))
          .map(([text, fill], i) => ({ text, fill, y: bottom(plot) - 8 - (i * plot.h) / 3 }));
  let maxY = bottom(plot) + LEGEND_LINE_PX;
  const face = plot.w < 600 ? FONTS.tinyStrong : FONTS.smallStrong;
  for (const { text, fill, y } of entries.toSorted((a, b) => b.y - a.y)) {
    maxY = Math.min(y, maxY - LEGEND_LINE_PX);
    pen.text(`legend-${text}`, text, right(plot) + (plot.w < 600 ? 7 : 12), maxY, { face, fill });
  }
}
