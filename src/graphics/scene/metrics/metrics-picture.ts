import { clamp, contains, rect } from '../drawing/geometry.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { wrapped } from '../drawing/plate.ts';
import { createSceneLayers } from '../drawing/sheets.ts';
import { faces } from '../theme/fonts.ts';
import { lengthText } from './axis-words.ts';
import { type Chart, type ChartReading, chartIn, drawChart, drawRing, readingAt } from './chart.ts';
import type { Plot } from './plot.ts';
import type { TimeRange } from './range.ts';

export interface Charted {
  readonly plots: readonly Plot[];
  readonly range: TimeRange;
  readonly nowUs: number;
  /** What the run would cost, in a sentence below a sheet of charts, and where its prices come from. */
  readonly bill?: { readonly finding: string; readonly origin: string };
}

/** How the charts are looked at. */
export interface MetricsDisplayOptions {
  /** The chart that is large, or all alike. */
  readonly open: Plot['id'] | 'all';
  readonly reading: ChartReading | null;
  /** The transaction that is selected. */
  readonly selected: number | null;
}

/** A point of a chart that is read; of a small chart, none: a press opens that. */
export interface ChartHitTarget extends HitTarget {
  readonly plot: Plot['id'];
  readonly reading: ChartReading | null;
}

const UNTOUCHED = { reading: null, selected: null } as const;
const GAP_PX = 8;
/** Beside the large chart, as far as they are not that one. */
const SMALL: readonly Plot['id'][] = ['copies', 'lag', 'answers'];
const LOW_PX = 300;

/** One chart large and two small below it; or all of them. */
export function metricsPicture(
  charted: Charted,
  options: MetricsDisplayOptions,
  viewport: Viewport,
): Picture<ChartHitTarget> {
  const { plots, range } = charted;
  const { widthPx, heightPx } = viewport;
  const open = plots.find(({ id }) => id === options.open);
  if (!open) return renderChartGrid(charted, viewport, options);
  const smallPx = heightPx < LOW_PX ? 0 : clamp(heightPx * 0.2, 76, 140);
  const others = SMALL.filter((id) => id !== open.id)
    .slice(0, smallPx > 0 ? 2 : 0)
    .flatMap((id) => plots.find((plot) => plot.id === id) ?? []);
  const w = (widthPx - GAP_PX) / 2;
  const charts = [
    chartIn(open, range, rect(0, 0, widthPx, heightPx - smallPx - (smallPx && GAP_PX)), 'large'),
    ...others.map((plot, i) =>
      chartIn(plot, range, rect(i * (w + GAP_PX), heightPx - smallPx, w, smallPx), 'small'),
    ),
  ];
  return { ...pictureOf(charts, charted, options, viewport), description: `${open.finding}.` };
}

const COLUMN_PX = 320;
const MIN_CHART_HEIGHT_PX = 170;
const BILL_LINE_PX = 18;

/** The lines below a sheet of charts, wrapped to its width. */
function billLines({ bill }: Charted, { widthPx, measure }: Viewport) {
  if (!bill) return [];
  const linesOf = (paragraph: string, face: 'name' | 'dense') =>
    wrapped(paragraph, faces[face].font, widthPx - 32, measure).map((text) => ({ text, face }));
  return [...linesOf(bill.finding, 'name'), ...linesOf(bill.origin, 'dense')];
}

/** Every chart with its finding. On paper it is as high as they need; on the screen they shrink, and lose their axes. */
export function renderChartGrid(
  charted: Charted,
  viewport: Viewport,
  options?: MetricsDisplayOptions,
): Picture<ChartHitTarget> {
  const { plots, range } = charted;
  const bill = billLines(charted, viewport);
  const columns = Math.min(
    plots.length,
    clamp(Math.floor(viewport.widthPx / COLUMN_PX), options ? 2 : 1, 3),
  );
  const rows = Math.ceil(plots.length / columns);
  const billPx = bill.length > 0 ? 8 + bill.length * BILL_LINE_PX : 0;
  const w = (viewport.widthPx + GAP_PX) / columns - GAP_PX;
  const fitsPx = (viewport.heightPx - billPx + GAP_PX) / rows - GAP_PX;
  const h = options ? fitsPx : Math.max(MIN_CHART_HEIGHT_PX, fitsPx);
  const size = w < COLUMN_PX * 0.75 || h < MIN_CHART_HEIGHT_PX * 0.7 ? 'small' : 'titled';
  const charts = plots.map((plot, i) => {
    const box = rect((i % columns) * (w + GAP_PX), Math.floor(i / columns) * (h + GAP_PX), w, h);
    return chartIn(plot, range, box, size);
  });
  const heightPx = rows * (h + GAP_PX) - GAP_PX + billPx;
  return {
    ...pictureOf(charts, charted, options ?? UNTOUCHED, { ...viewport, heightPx }, bill),
    description: `${plots[0]?.finding}.`,
  };
}

function pictureOf(
  charts: readonly Chart[],
  { range, nowUs }: Charted,
  { reading, selected }: Omit<MetricsDisplayOptions, 'open'>,
  viewport: Viewport,
  bill: ReturnType<typeof billLines> = [],
): Picture<ChartHitTarget> {
  const { actors: pen, scene } = createSceneLayers(viewport);
  for (const chart of charts)
    pen.for(chart.plot.id, 1, () => {
      drawChart(pen, chart, nowUs);
      const selectedPoint = chart.plot.points.find(({ txn }) => txn !== null && txn === selected);
      if (selectedPoint) drawRing(pen, 'selected', chart, selectedPoint, pen.colors.selected);
      if (reading?.plot === chart.plot.id)
        drawRing(pen, 'read', chart, reading.point, pen.colors.text);
    });
  bill.forEach(({ text, face }, i) => {
    const y = viewport.heightPx - 6 - (bill.length - 1 - i) * BILL_LINE_PX;
    pen.text(`bill ${i}`, text, 16, y, {
      face,
      fill: face === 'name' ? pen.colors.text : pen.colors.muted,
    });
  });
  const at = (px: number, py: number): ChartHitTarget | null => {
    const chart = charts.find((each) => contains(each, { x: px, y: py }));
    const read = chart && chart.size !== 'small' ? readingAt(chart, range, px, py) : null;
    return chart ? chartHitTarget(chart, read) : null;
  };
  return { scene, hitTargets: [], at };
}

export const describeReadout = ({ point, timeUs }: ChartReading): string =>
  `At ${lengthText(timeUs)}: ${point.description}`;

function chartHitTarget({ plot, x, y, w, h }: Chart, reading: ChartReading | null): ChartHitTarget {
  const txn = reading?.point.txn ?? null;
  return {
    id: `${plot.id} ${reading?.timeUs}`,
    name: reading ? describeReadout(reading) : `${plot.finding}.`,
    entity: txn === null ? null : { kind: 'transaction', id: String(txn) },
    ...{ plot: plot.id, reading, x, y, w, h },
  };
}
