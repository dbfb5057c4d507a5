/**
 * Renders the charts of the metrics view: a run's latency, LSN progress and traffic over time.
 *
 * `plots.ts` turns the `ChartSeries` from `analysis/metrics/charts` into `Plot` values, with one
 * builder file per chart. A `Plot` is plain data, without pixels or colors. `seeds.ts` can overlay
 * percentiles from runs with other seeds. `chart.ts` lays out and draws one plot, and this file
 * arranges the charts and handles hit testing.
 */

import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import { wrapText } from '../drawing/export-figure.ts';
import { clamp, contains, rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import {
  type ChartReadout,
  chartReadoutAt,
  drawMetricsChart,
  drawPointHighlight,
  layoutMetricsChart,
  type MetricsChartLayout,
} from './chart.ts';
import { describeGap } from './gaps.ts';
import { formatLatency } from './number-format.ts';
import type { Plot } from './plot.ts';

export interface MetricsChartData {
  readonly plots: readonly Plot[];
  readonly series: ChartSeries;
  /**
   * The text below the chart grid: a sentence about the run's cost (`finding`) and the source of
   * the prices (`origin`).
   */
  readonly bill?: { readonly finding: string; readonly origin: string };
}

export interface MetricsDisplayOptions {
  /** The chart to enlarge, or `all` for a grid of equally sized charts. */
  readonly expanded: Plot['id'] | 'all';
  readonly readout: ChartReadout | null;
  /** The ID of the selected transaction, or null if there is none. */
  readonly selected: number | null;
}

/**
 * The chart under the pointer, with the data point to show. `readout` is null for a small chart,
 * which a click expands instead.
 */
export interface ChartHitTarget extends HitTarget {
  readonly plotId: Plot['id'];
  readonly readout: ChartReadout | null;
}

const NO_SELECTION = { readout: null, selected: null } as const;
const GAP_PX = 8;
/**
 * The candidates for the two small charts, in order of preference. The expanded chart is skipped.
 */
const SMALL_CHART_IDS: readonly Plot['id'][] = ['lag', 'latency', 'traffic', 'late-acks'];
const COMPACT_HEIGHT_PX = 300;

/**
 * Renders the expanded chart with two small charts below it, or a grid of all charts if none is
 * expanded.
 */
export function renderMetricsPicture(
  data: MetricsChartData,
  options: MetricsDisplayOptions,
  viewport: Viewport,
): Picture<ChartHitTarget> {
  const { plots, series } = data;
  const { range } = series;
  const footer = footerLines({ plots, series }, viewport);
  const { widthPx } = viewport;
  const heightPx = viewport.heightPx - footerHeightPx(footer);
  const expanded = plots.find(({ id }) => id === options.expanded);
  if (!expanded) return renderChartGrid(data, viewport, options);
  const smallPx = heightPx < COMPACT_HEIGHT_PX ? 0 : clamp(heightPx * 0.2, 76, 140);
  const others = SMALL_CHART_IDS.filter((id) => id !== expanded.id)
    .flatMap((id) => plots.find((plot) => plot.id === id) ?? [])
    .slice(0, smallPx > 0 ? 2 : 0);
  const w = (widthPx - GAP_PX) / 2;
  const charts = [
    layoutMetricsChart(
      expanded,
      range,
      rect(0, 0, widthPx, heightPx - smallPx - (smallPx && GAP_PX)),
      'large',
    ),
    ...others.map((plot, i) =>
      layoutMetricsChart(
        plot,
        range,
        rect(i * (w + GAP_PX), heightPx - smallPx, w, smallPx),
        'small',
      ),
    ),
  ];
  return {
    ...renderCharts(charts, data, options, viewport, footer),
    description: `${expanded.summary}.`,
  };
}

const COLUMN_WIDTH_PX = 320;
const MIN_CHART_HEIGHT_PX = 170;
const FOOTER_LINE_PX = 18;

const footerHeightPx = (lines: readonly unknown[]): number => 6 + lines.length * FOOTER_LINE_PX;

/** Returns the period and the bill, wrapped to the width of the viewport. */
function footerLines({ series, bill }: MetricsChartData, { widthPx, measure }: Viewport) {
  const linesOf = (paragraph: string, face: 'name' | 'dense') =>
    wrapText(paragraph, canvasFonts[face].font, widthPx - 32, measure).map((text) => ({
      text,
      face,
    }));
  const billLines = bill
    ? [...linesOf(bill.finding, 'name'), ...linesOf(bill.origin, 'dense')]
    : [];
  // A narrow chart has no room to qualify its own figure.
  const scope = `Latency is measured at the writer${series.period.stoppage ? ', outside the outage' : ''}.`;
  const note = widthPx < 2 * COLUMN_WIDTH_PX ? `${series.periodText} ${scope}` : series.periodText;
  return [...linesOf(note, 'dense'), ...billLines];
}

/**
 * Renders all charts in a grid. Without `options` (for export), the picture grows as tall as the
 * charts need. With `options` (on screen), the charts shrink to fit and may lose their axes.
 */
export function renderChartGrid(
  data: MetricsChartData,
  viewport: Viewport,
  options?: MetricsDisplayOptions,
): Picture<ChartHitTarget> {
  const { plots, series } = data;
  const footer = footerLines(data, viewport);
  const maxColumns = clamp(Math.floor(viewport.widthPx / COLUMN_WIDTH_PX), options ? 2 : 1, 3);
  const rows = Math.ceil(plots.length / maxColumns);
  const columns = Math.ceil(plots.length / rows);
  const footerPx = footerHeightPx(footer);
  const w = (viewport.widthPx + GAP_PX) / columns - GAP_PX;
  const availablePx = (viewport.heightPx - footerPx + GAP_PX) / rows - GAP_PX;
  const h = options ? availablePx : Math.max(MIN_CHART_HEIGHT_PX, availablePx);
  const size = w < COLUMN_WIDTH_PX * 0.75 || h < MIN_CHART_HEIGHT_PX * 0.9 ? 'small' : 'titled';
  const charts = plots.map((plot, i) => {
    const box = rect((i % columns) * (w + GAP_PX), Math.floor(i / columns) * (h + GAP_PX), w, h);
    return layoutMetricsChart(plot, series.range, box, size);
  });
  const heightPx = rows * (h + GAP_PX) - GAP_PX + footerPx;
  return {
    ...renderCharts(charts, data, options ?? NO_SELECTION, { ...viewport, heightPx }, footer),
    description: `${plots[0]?.summary}.`,
  };
}

function renderCharts(
  charts: readonly MetricsChartLayout[],
  { series: { range, period, gaps } }: MetricsChartData,
  { readout, selected }: Omit<MetricsDisplayOptions, 'expanded'>,
  viewport: Viewport,
  footer: ReturnType<typeof footerLines>,
): Picture<ChartHitTarget> {
  const { actors: pen, scene } = createSceneLayers(viewport);
  for (const chart of charts)
    pen.withOwner(chart.plot.id, 1, () => {
      drawMetricsChart(pen, chart, period.toUs, gaps);
      const selectedPoint = chart.plot.points.find(({ txn }) => txn !== null && txn === selected);
      if (selectedPoint)
        drawPointHighlight(pen, 'selected', chart, selectedPoint, pen.colors.selected);
      if (readout?.plotId === chart.plot.id)
        drawPointHighlight(pen, 'read', chart, readout.point, pen.colors.text);
    });
  footer.forEach(({ text, face }, i) => {
    const y = viewport.heightPx - 6 - (footer.length - 1 - i) * FOOTER_LINE_PX;
    pen.text(`footer ${i}`, text, 16, y, {
      face,
      fill: face === 'name' ? pen.colors.text : pen.colors.muted,
    });
  });
  const hitTest = (px: number, py: number): ChartHitTarget | null => {
    const chart = charts.find((each) => contains(each, { x: px, y: py }));
    if (!chart) return null;
    if (chart.size === 'small') return chartHitTarget(chart, null);
    const target = chartHitTarget(chart, chartReadoutAt(chart, range, px, py));
    const timeUs = chart.area.xOf.invert(px);
    const gap = gaps.find(({ fromUs, toUs }) => fromUs < timeUs && timeUs < toUs);
    if (!gap) return target;
    // A stepwise chart has a value within a gap. In the others, the nearest point lies outside it.
    if (chart.plot.isStepwise) return { ...target, name: `${target.name}. ${describeGap(gap)}` };
    return { ...chartHitTarget(chart, null), id: `gap ${gap.fromUs}`, name: describeGap(gap) };
  };
  return { scene, hitTargets: [], hitTest };
}

export const describeReadout = ({ point, timeUs }: ChartReadout): string =>
  `At ${formatLatency(timeUs)}: ${point.describe()}`;

function chartHitTarget(
  { plot, x, y, w, h }: MetricsChartLayout,
  readout: ChartReadout | null,
): ChartHitTarget {
  const txn = readout?.point.txn ?? null;
  return {
    id: `${plot.id} ${readout?.timeUs}`,
    name: readout ? describeReadout(readout) : `${plot.summary}.`,
    entity: txn === null ? null : { kind: 'transaction', id: String(txn) },
    ...{ plotId: plot.id, readout, x, y, w, h },
  };
}
