import { least } from 'd3-array';
import type { Gap } from '../../../analysis/metrics/charts/period.ts';
import type { TimeRange } from '../../../analysis/metrics/charts/time-range.ts';
import { drawBaseline, drawSeriesLabels, drawXLabels, drawYAxis } from '../chart-kit/axes.ts';
import { drawMark } from '../chart-kit/marks.ts';
import { createPlotArea, type PlotArea } from '../chart-kit/plot-area.ts';
import { labelTicks, type Tick } from '../chart-kit/ticks.ts';
import type { PaintStyle, Rect } from '../drawing/display-list.ts';
import { bottom, clamp, overlaps, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { drawGaps } from './gaps.ts';
import { SERIES_STYLES } from './mark-styles.ts';
import type { Plot, PlotMark, PlotPanel, PlotPoint } from './plot.ts';

type PlacedPanel = PlotPanel & PlotArea;

/** A plot with its position, size and scales. */
export interface MetricsChartLayout extends Rect {
  readonly plot: Plot;
  /**
   * A `small` chart shows its name, key metric and marks, without axis labels. A `titled` chart adds
   * axes and has its summary as a title. A `large` chart omits that title, because the caption
   * below the picture shows the summary.
   */
  readonly size: 'small' | 'titled' | 'large';
  /** Spans all panels, and has the scales of the first. */
  readonly area: PlotArea;
  readonly panels: readonly PlacedPanel[];
}

const PADDING_PX = 16;
const LINE_HEIGHT_PX = 18;
const TICK_SPACING_PX = 140;
const PANEL_GAP_PX = 18;
/** The fraction of the height given to the upper panel of a two-panel chart. */
const UPPER_PANEL_SHARE = 0.6;

/** True if a small chart is too narrow for its figure beside its name, and has space below it. */
const hasFigureBelow = ({ w, h }: Rect): boolean => w < 400 && h >= 90;

export function layoutMetricsChart(
  plot: Plot,
  { fromUs, toUs }: TimeRange,
  box: Rect,
  size: MetricsChartLayout['size'],
): MetricsChartLayout {
  const isSmall = size === 'small';
  const panels = isSmall ? plot.panels.slice(0, 1) : plot.panels;
  const hasLabels = panels.some(({ marks }) => marks.some(({ label }) => label));
  const hasSecondLine = isSmall ? hasFigureBelow(box) : size === 'titled';
  const lines = 1 + Number(hasSecondLine) + (plot.seedSummary && !isSmall ? 1 : 0);
  const [leftPx, rightPx] = isSmall
    ? [PADDING_PX, PADDING_PX]
    : [PADDING_PX + 46, hasLabels ? 80 : PADDING_PX + 8];
  const topPx = (isSmall ? 16 : 24) + lines * LINE_HEIGHT_PX;
  const w = Math.max(1, box.w - leftPx - rightPx);
  const h = Math.max(1, box.h - topPx - (isSmall ? 10 : 28));
  const place = (y: number, height: number, domain: readonly number[]) =>
    createPlotArea(rect(box.x + leftPx, box.y + topPx + y, w, height), [fromUs, toUs], domain);
  const upperPx = panels.length > 1 ? (h - PANEL_GAP_PX) * UPPER_PANEL_SHARE : h;
  const lowerY = upperPx + PANEL_GAP_PX;
  const placed = panels.map((panel, i) => ({
    ...panel,
    ...(i === 0 ? place(0, upperPx, panel.domain) : place(lowerY, h - lowerY, panel.domain)),
  }));
  const area = { ...place(0, upperPx, panels[0]?.domain ?? []), h };
  return { ...box, plot, size, area, panels: placed };
}

function timeTicks({ xOf, w }: PlotArea): readonly Tick[] {
  const times = xOf.ticks(Math.max(2, Math.floor(w / TICK_SPACING_PX)));
  return (times.at(-1) ?? 0) < 1e6 ? labelTicks(times, 'ms', 1e3) : labelTicks(times, 's', 1e6);
}

/** Thousands of milliseconds, or a long unit, would not fit beside the axis. */
const valueTicks = ({ ticks, domain, unit }: PlotPanel): readonly Tick[] =>
  unit === 'ms' && domain[1] >= 1e3
    ? labelTicks(ticks, 's', 1e3)
    : labelTicks(ticks, unit.length <= 2 ? unit : '');

export function drawMetricsChart(
  pen: Pen,
  chart: MetricsChartLayout,
  nowUs: number,
  gaps: readonly Gap[],
): void {
  const { plot, size, area, panels } = chart;
  pen.rect('ground', 'band', chart, 0, { fill: pen.colors.band });
  drawHeader(pen, chart);
  drawGaps(pen, gaps, area);
  if (size !== 'small')
    drawXLabels(pen, { ...area, x: chart.x, w: chart.w - 2 }, area.xOf, timeTicks(area));
  for (const [i, panel] of panels.entries())
    pen.withOwner(`${plot.id} ${i}`, 1, () => drawPanel(pen, panel, chart));
  drawNowLine(pen, area, nowUs);
}

function drawHeader(pen: Pen, chart: MetricsChartLayout): void {
  const { plot, size, x, y, w } = chart;
  const { text, muted, gossipText } = pen.colors;
  const maxWidth = w - 2 * PADDING_PX;
  if (size === 'small') {
    // A narrow picture's footer says where latency is measured.
    const names = [plot.name, plot.name.replace(' at the writer', '')];
    const name = pen.pickFittingText(names, 'name', maxWidth);
    const style = { face: 'name', fill: text, maxWidth } as const;
    const namePx = pen.text('name', name, x + PADDING_PX, y + 23, style);
    const { label, shortLabel = label, value } = plot.keyMetric;
    const isBelow = hasFigureBelow(chart);
    const figures = [`${label}: ${value}`, `${shortLabel}: ${value}`, ''];
    pen.text(
      'figure',
      pen.pickFittingText(figures, 'dense', isBelow ? maxWidth : maxWidth - namePx - PADDING_PX),
      isBelow ? x + PADDING_PX : x + w - PADDING_PX,
      y + 23 + (isBelow ? LINE_HEIGHT_PX : 0),
      { face: 'dense', fill: muted, align: isBelow ? 'left' : 'right' },
    );
    return;
  }
  const summary = pen.pickFittingText(
    [plot.summary, `${plot.keyMetric.label}: ${plot.keyMetric.value}`],
    'name',
    maxWidth,
  );
  const units = plot.panels.map(({ unit }) => unit).filter((unit) => unit !== 'ms' && unit !== '');
  const lines = [
    ...(size === 'titled' ? [[summary, text] as const] : []),
    [[plot.name, ...units].join(' · '), muted] as const,
    ...(plot.seedSummary ? [[plot.seedSummary, gossipText] as const] : []),
  ];
  lines.forEach(([content, fill], i) => {
    pen.text(`head ${i}`, content, x + PADDING_PX, y + 23 + i * LINE_HEIGHT_PX, {
      face: i === 0 ? 'name' : 'dense',
      fill,
      maxWidth,
    });
  });
}

function drawPanel(pen: Pen, panel: PlacedPanel, chart: MetricsChartLayout): void {
  const isSmall = chart.size === 'small';
  if (!isSmall) drawYAxis(pen, panel, valueTicks(panel));
  // Small charts omit the dots that mark a line's samples, but keep those that represent commits.
  for (const [i, mark] of panel.marks.entries())
    if (!isSmall || mark.kind !== 'dots' || mark.series === 'commit')
      drawMark(pen, `mark ${i}`, panel, mark, markStyle(pen, mark));
  drawBaseline(pen, panel, isSmall ? pen.colors.lineStrong : undefined);
  if (isSmall) return;
  const labels = panel.marks.flatMap(({ label: text, points }) => {
    const last = points.at(-1);
    if (!text || !last) return [];
    const [, from, to = from] = last;
    return { text, y: panel.yOf((from + to) / 2), fill: pen.colors.muted };
  });
  const maxWidth = right(chart) - right(panel) - 8;
  drawSeriesLabels(pen, panel, labels, { face: canvasFonts.dense, maxWidth });
  drawAnnotations(pen, panel, chart);
}

/** Dots and stems are drawn smaller when a mark has more points than this. */
const DENSE_POINT_COUNT = 120;

function markStyle({ colors }: Pen, { kind, series, points }: PlotMark): PaintStyle {
  const style: PaintStyle = SERIES_STYLES[series](colors);
  if (kind !== 'dots' && kind !== 'stems') return style;
  const width = points.length > DENSE_POINT_COUNT ? 1.5 : 3.5;
  return { stroke: style.stroke ?? colors.ackStroke, width: kind === 'dots' ? width + 1 : width };
}

const MAX_ANNOTATIONS = 5;

function drawAnnotations(pen: Pen, { annotations = [], xOf, yOf }: PlacedPanel, chart: Rect): void {
  const occupied: Rect[] = [];
  // Show repeated annotations only once. The user can recognize the other occurrences by their
  // shape.
  const unique = annotations.filter(
    ({ text }, i) => annotations.findIndex((note) => note.text === text) === i,
  );
  for (const { at, text, isFailure } of unique) {
    const widthPx = pen.measure(text, canvasFonts.name.font);
    const box = rect(
      Math.min(xOf(at[0]) + 8, right(chart) - widthPx - 4),
      yOf(at[1]) - 20,
      widthPx + 6,
      16,
    );
    if (occupied.length === MAX_ANNOTATIONS || occupied.some((other) => overlaps(other, box)))
      continue;
    occupied.push(box);
    pen.text(`note ${occupied.length}`, text, box.x, box.y + 12, {
      face: 'name',
      fill: isFailure ? pen.colors.failText : pen.colors.redoText,
    });
  }
}

/**
 * Dimming starts this far after the current time, so that marks at the current time stay bright.
 */
const NOW_MARGIN_PX = 4;

/** Draws a vertical line at the current time and dims the part of the chart after it. */
function drawNowLine(pen: Pen, area: PlotArea, nowUs: number): void {
  const { band, selected } = pen.colors;
  const [now, top, end] = [area.xOf(nowUs), area.y - 5, right(area)];
  const from = Math.max(area.x, now + NOW_MARGIN_PX);
  if (from < end)
    pen.rect(
      'later',
      'state',
      rect(from, top, end - from + 4, area.h + 4),
      0,
      { fill: band },
      0.62,
    );
  if (now >= area.x && now <= end)
    pen.lines('now', 'mark', [now, top, now, bottom(area)], { stroke: selected, width: 1 }, 0.6);
}

/**
 * The data point that the user is inspecting, and the time being inspected. In a stepwise plot a
 * value stays in effect until the next point, so `timeUs` may be later than the point's own time.
 */
export interface ChartReadout {
  readonly plotId: Plot['id'];
  readonly point: PlotPoint;
  readonly timeUs: number;
}

/** Returns the index of the last point at or before `timeUs`, or 0 if there is none. */
export const pointIndexAtTime = ({ points }: Plot, timeUs: number): number =>
  Math.max(
    0,
    points.findLastIndex((point) => point.timeUs <= timeUs),
  );

/**
 * Returns the readout for a pointer position. A stepwise plot uses the value in effect at that
 * time. Other plots use the nearest point, with horizontal distance weighted more than vertical.
 */
export function chartReadoutAt(
  { plot, area: { xOf, yOf } }: MetricsChartLayout,
  range: TimeRange,
  px: number,
  py: number,
): ChartReadout | null {
  const timeUs = Math.round(clamp(xOf.invert(px), range.fromUs, range.dataEndUs));
  const point = plot.isStepwise
    ? plot.points[pointIndexAtTime(plot, timeUs)]
    : least(plot.points, (at) => Math.abs(xOf(at.timeUs) - px) + Math.abs(yOf(at.value) - py) / 8);
  return point ? { plotId: plot.id, point, timeUs: plot.isStepwise ? timeUs : point.timeUs } : null;
}

/** Draws a ring around a data point. */
export function drawPointHighlight(
  pen: Pen,
  name: string,
  { panels: [panel] }: MetricsChartLayout,
  point: PlotPoint,
  stroke: string,
): void {
  if (!panel) return;
  const x = Math.max(panel.x, panel.xOf(point.timeUs));
  const y = clamp(panel.yOf(point.value), panel.y, bottom(panel));
  pen.circle(name, 'frame', x, y, 7, { stroke, width: 2 });
}
