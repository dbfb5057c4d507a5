import { formatNumber } from '../../../text/format.ts';
import { drawSeriesLabels } from '../chart-kit/axes.ts';
import type { PlotArea } from '../chart-kit/plot-area.ts';
import { bottom } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { FONTS } from './fonts.ts';
import { lineStyle, type PlotData } from './plots.ts';

export const formatMetricValue = (value: number): string =>
  formatNumber(value, { maximumFractionDigits: value < 10 ? 1 : 0 });

/** Names the bands or lines of a plot at its right edge. */
export function drawLegend(pen: Pen, data: PlotData, plot: PlotArea, seconds: number): void {
  const { colors } = pen;
  const until = Math.floor(seconds);
  const entries =
    data.kind === 'metric'
      ? data.lines.map(({ source, values }) => {
          const value = values[Math.min(until, values.length) - 1] ?? null;
          const text = value === null ? '–' : formatMetricValue(value);
          const { stroke: fill } = lineStyle(colors, source);
          const y = plot.yOf(value ?? 0);
          return { text: source === 'cluster' ? text : `${source}: ${text}`, fill, y };
        })
      : (
          [
            ['succeeded', colors.ackText],
            ['failed', colors.failText],
            ['hanging', colors.muted],
          ] as const
        )
          .filter(([key]) => data.seconds.slice(0, until).some((counts) => counts[key] > 0))
          .map(([text, fill], i) => ({ text, fill, y: bottom(plot) - 12 - (i * plot.h) / 3 }));
  // A wide plot has space for larger labels, and for a gap after the playhead's knob.
  const [face, gapPx] = plot.w < 600 ? [FONTS.tinyStrong, 0] : [FONTS.smallStrong, 5];
  // The names of the bands also stay above the knob.
  const h = plot.h - (data.kind === 'requests' ? 7 : 0);
  drawSeriesLabels(pen, { ...plot, w: plot.w + gapPx, h }, entries, { face });
}
