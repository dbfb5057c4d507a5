/**
 * Renders the metrics view: time-series charts of a run's latency, LSN progress, replica lag,
 * segment health and traffic.
 *
 * `plots.ts` turns the recorded `RunMetrics` within a `TimeRange` into `Plot` values, with one
 * builder file per chart. A `Plot` is plain data, without pixels or colors. `seeds.ts` can overlay
 * percentiles from runs with other seeds. `chart.ts` lays out and draws one plot, and this file
 * arranges the charts and handles hit testing.
 */

import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { wrapText } from '../drawing/export-figure.ts';
import { clamp, contains, rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { formatLatency } from './axis-format.ts';
import {
  type ChartReadout,
  chartReadoutAt,
  drawMetricsChart,
  drawPointHighlight,
  layoutMetricsChart,
  type MetricsChartLayout,
} from './chart.ts';
import type { Plot } from './plot.ts';

export interface MetricsChartData {
  readonly plots: readonly Plot[];
  readonly range: TimeRange;
  readonly nowUs: number;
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
const SMALL_CHART_IDS: readonly Plot['id'][] = ['copies', 'lag', 'late-acks'];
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
  const { plots, range } = data;
  const { widthPx, heightPx } = viewport;
  const expanded = plots.find(({ id }) => id === options.expanded);
  if (!expanded) return renderChartGrid(data, viewport, options);
  const smallPx = heightPx < COMPACT_HEIGHT_PX ? 0 : clamp(heightPx * 0.2, 76, 140);
  const others = SMALL_CHART_IDS.filter((id) => id !== expanded.id)
    .slice(0, smallPx > 0 ? 2 : 0)
    .flatMap((id) => plots.find((plot) => plot.id === id) ?? []);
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
  return { ...renderCharts(charts, data, options, viewport), description: `${expanded.summary}.` };
}

const COLUMN_WIDTH_PX = 320;
const MIN_CHART_HEIGHT_PX = 170;
const BILL_LINE_PX = 18;

/** Returns the bill's text, wrapped to the width of the viewport. */
function billLines({ bill }: MetricsChartData, { widthPx, measure }: Viewport) {
  if (!bill) return [];
  const linesOf = (paragraph: string, face: 'name' | 'dense') =>
    wrapText(paragraph, canvasFonts[face].font, widthPx - 32, measure).map((text) => ({
      text,
      face,
    }));
  return [...linesOf(bill.finding, 'name'), ...linesOf(bill.origin, 'dense')];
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
  const { plots, range } = data;
  const bill = billLines(data, viewport);
  const columns = Math.min(
    plots.length,
    clamp(Math.floor(viewport.widthPx / COLUMN_WIDTH_PX), options ? 2 : 1, 3),
  );
  const rows = Math.ceil(plots.length / columns);
  const billPx = bill.length > 0 ? 8 + bill.length * BILL_LINE_PX : 0;
  const w = (viewport.widthPx + GAP_PX) / columns - GAP_PX;
  const availablePx = (viewport.heightPx - billPx + GAP_PX) / rows - GAP_PX;
  const h = options ? availablePx : Math.max(MIN_CHART_HEIGHT_PX, availablePx);
  const size = w < COLUMN_WIDTH_PX * 0.75 || h < MIN_CHART_HEIGHT_PX * 0.9 ? 'small' : 'titled';
  const charts = plots.map((plot, i) => {
    const box = rect((i % columns) * (w + GAP_PX), Math.floor(i / columns) * (h + GAP_PX), w, h);
    return layoutMetricsChart(plot, range, box, size);
  });
  const heightPx = rows * (h + GAP_PX) - GAP_PX + billPx;
  return {
    ...renderCharts(charts, data, options ?? NO_SELECTION, { ...viewport, heightPx }, bill),
    description: `${plots[0]?.summary}.`,
  };
}

function renderCharts(
  charts: readonly MetricsChartLayout[],
  { range, nowUs }: MetricsChartData,
  { readout, selected }: Omit<MetricsDisplayOptions, 'expanded'>,
  viewport: Viewport,
  bill: ReturnType<typeof billLines> = [],
): Picture<ChartHitTarget> {
  const { actors: pen, scene } = createSceneLayers(viewport);
  for (const chart of charts)
    pen.withOwner(chart.plot.id, 1, () => {
      drawMetricsChart(pen, chart, nowUs);
      const selectedPoint = chart.plot.points.find(({ txn }) => txn !== null && txn === selected);
      if (selectedPoint)
        drawPointHighlight(pen, 'selected', chart, selectedPoint, pen.colors.selected);
      if (readout?.plotId === chart.plot.id)
        drawPointHighlight(pen, 'read', chart, readout.point, pen.colors.text);
    });
  bill.forEach(({ text, face }, i) => {
    const y = viewport.heightPx - 6 - (bill.length - 1 - i) * BILL_LINE_PX;
    pen.text(`bill ${i}`, text, 16, y, {
      face,
      fill: face === 'name' ? pen.colors.text : pen.colors.muted,
    });
  });
  const hitTest = (px: number, py: number): ChartHitTarget | null => {
    const chart = charts.find((each) => contains(each, { x: px, y: py }));
    const readout = chart && chart.size !== 'small' ? chartReadoutAt(chart, range, px, py) : null;
    return chart ? chartHitTarget(chart, readout) : null;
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
