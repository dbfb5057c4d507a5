import { wrapText } from '../drawing/export-figure.ts';
import { clamp, contains, rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { formatLatency } from './axis-format.ts';
import {
  type ChartLayout,
  type ChartReadout,
  chartReadoutAt,
  drawChart,
  drawPointHighlight,
  layoutChart,
} from './chart.ts';
import type { Plot } from './plot.ts';
import type { TimeRange } from './time-range.ts';

export interface MetricsChartData {
  readonly plots: readonly Plot[];
  readonly range: TimeRange;
  readonly nowUs: number;
  /** What the run would cost, in a sentence below a sheet of charts, and where its prices come from. */
  readonly bill?: { readonly finding: string; readonly origin: string };
}

/** How the charts are looked at. */
export interface MetricsDisplayOptions {
  /** The chart that is large, or all alike. */
  readonly expanded: Plot['id'] | 'all';
  readonly readout: ChartReadout | null;
  /** The transaction that is selected. */
  readonly selected: number | null;
}

/** A point of a chart that is read; of a small chart, none: a press opens that. */
export interface ChartHitTarget extends HitTarget {
  readonly plotId: Plot['id'];
  readonly readout: ChartReadout | null;
}

const NO_SELECTION = { readout: null, selected: null } as const;
const GAP_PX = 8;
/** Beside the large chart, as far as they are not that one. */
const SMALL_CHART_IDS: readonly Plot['id'][] = ['copies', 'lag', 'answers'];
const COMPACT_HEIGHT_PX = 300;

/** One chart large and two small below it; or all of them. */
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
    layoutChart(
      expanded,
      range,
      rect(0, 0, widthPx, heightPx - smallPx - (smallPx && GAP_PX)),
      'large',
    ),
    ...others.map((plot, i) =>
      layoutChart(plot, range, rect(i * (w + GAP_PX), heightPx - smallPx, w, smallPx), 'small'),
    ),
  ];
  return { ...renderCharts(charts, data, options, viewport), description: `${expanded.summary}.` };
}

const COLUMN_WIDTH_PX = 320;
const MIN_CHART_HEIGHT_PX = 170;
const BILL_LINE_PX = 18;

/** The lines below a sheet of charts, wrapped to its width. */
function billLines({ bill }: MetricsChartData, { widthPx, measure }: Viewport) {
  if (!bill) return [];
  const linesOf = (paragraph: string, face: 'name' | 'dense') =>
    wrapText(paragraph, canvasFonts[face].font, widthPx - 32, measure).map((text) => ({
      text,
      face,
    }));
  return [...linesOf(bill.finding, 'name'), ...linesOf(bill.origin, 'dense')];
}

/** Every chart with its finding. On paper it is as high as they need; on the screen they shrink, and lose their axes. */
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
  const size = w < COLUMN_WIDTH_PX * 0.75 || h < MIN_CHART_HEIGHT_PX * 0.7 ? 'small' : 'titled';
  const charts = plots.map((plot, i) => {
    const box = rect((i % columns) * (w + GAP_PX), Math.floor(i / columns) * (h + GAP_PX), w, h);
    return layoutChart(plot, range, box, size);
  });
  const heightPx = rows * (h + GAP_PX) - GAP_PX + billPx;
  return {
    ...renderCharts(charts, data, options ?? NO_SELECTION, { ...viewport, heightPx }, bill),
    description: `${plots[0]?.summary}.`,
  };
}

function renderCharts(
  charts: readonly ChartLayout[],
  { range, nowUs }: MetricsChartData,
  { readout, selected }: Omit<MetricsDisplayOptions, 'expanded'>,
  viewport: Viewport,
  bill: ReturnType<typeof billLines> = [],
): Picture<ChartHitTarget> {
  const { actors: pen, scene } = createSceneLayers(viewport);
  for (const chart of charts)
    pen.withOwner(chart.plot.id, 1, () => {
      drawChart(pen, chart, nowUs);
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
  `At ${formatLatency(timeUs)}: ${point.description}`;

function chartHitTarget(
  { plot, x, y, w, h }: ChartLayout,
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
