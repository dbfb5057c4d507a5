import { formatNumber } from '../../../text/format.ts';
import { drawGrid, drawInnerYLabels, drawXLabels } from '../chart-kit/axes.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { drawLegend, formatMetricValue } from './legend.ts';
import { drawPlot, type MetricLine, maxPlotValue, plotAreaOf } from './plots.ts';

/** Draws one CloudWatch metric up to `seconds`, with each source's latest value beside its line. */
export function drawMetricPlot(
  pen: Pen,
  lines: readonly MetricLine[],
  { widthPx, heightPx }: PictureSize,
  seconds: number,
): void {
  const data = { kind: 'metric', lines } as const;
  const scale = { lengthSeconds: seconds, maxValue: maxPlotValue(data) };
  const plot = plotAreaOf(rect(0, 24, widthPx - 76, heightPx - 46), scale);
  const ticks = [[scale.maxValue, formatMetricValue(scale.maxValue)]] as const;
  drawGrid(pen, plot, ticks);
  drawInnerYLabels(pen, plot, ticks);
  drawPlot(pen, data, plot, scale);
  drawLegend(pen, data, plot, seconds);
  drawXLabels(pen, plot, plot.xOf, [
    [0, '0'],
    [seconds, `${formatNumber(seconds)} s`],
  ]);
}

/** Describes a metric for screen readers: each source's first, highest and latest value. */
export const describeMetricPlot = (lines: readonly MetricLine[]): string =>
  lines
    .flatMap(({ source, values }) => {
      const known = values.filter((value) => value !== null);
      const [first, last] = [known[0], known.at(-1)];
      if (first === undefined || last === undefined) return [];
      const [from, peak, to] = [first, Math.max(...known), last].map(formatMetricValue);
      return `${source}: first ${from}, highest ${peak}, latest ${to}.`;
    })
    .join(' ') || 'No data.';
