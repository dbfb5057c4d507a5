import { least } from 'd3-array';
import type { Gap } from '../../../analysis/metrics/charts/period.ts';
import type { TimeRange } from '../../../analysis/metrics/charts/time-range.ts';
import type { Rect } from '../drawing/display-list.ts';
import { clamp, overlaps, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import {
  createTimeScale,
  createValueScales,
  type LinearScale,
  layoutSeriesLabels,
  timeTicks,
  valueTicks,
} from './axes.ts';
import { drawGaps } from './gaps.ts';
import { markSvgPath, plotMarkStyle } from './paths.ts';
import type { Plot, PlotPanel, PlotPoint } from './plot.ts';

/** A plot with its position, size and scales. */
export interface MetricsChartLayout extends Rect {
  readonly plot: Plot;
  /**
   * A `small` chart shows only its key metric and marks, without axis labels. A `titled` chart adds
   * axes and has its summary as a title. A `large` chart omits that title, because the caption
   * below the picture shows the summary.
   */
  readonly size: 'small' | 'titled' | 'large';
  readonly timeScale: LinearScale;
  readonly valueScales: readonly LinearScale[];
}

const PADDING_PX = 16;
const LINE_HEIGHT_PX = 18;
/**
 * Added to the y coordinate of text to center it vertically, because text is positioned by its
 * baseline.
 */
const BASELINE_OFFSET_PX = 4;

export function layoutMetricsChart(
  plot: Plot,
  range: TimeRange,
  box: Rect,
  size: MetricsChartLayout['size'],
): MetricsChartLayout {
  const isSmall = size === 'small';
  const panels = isSmall ? plot.panels.slice(0, 1) : plot.panels;
  const hasLabels = panels.some(
    ({ guides, marks }) => guides.length > 0 || marks.some(({ label }) => label),
  );
  const lines = 1 + (size === 'titled' ? 1 : 0) + (plot.seedSummary && !isSmall ? 1 : 0);
  const [left, right] = isSmall
    ? [PADDING_PX, PADDING_PX]
    : [PADDING_PX + 46, hasLabels ? 80 : PADDING_PX + 8];
  const [top, bottom] = [(isSmall ? 16 : 24) + lines * LINE_HEIGHT_PX, isSmall ? 10 : 28];
  const area = rect(
    box.x + left,
    box.y + top,
    box.w - left - right,
    Math.max(1, box.h - top - bottom),
  );
  return {
    ...box,
    plot,
    size,
    timeScale: createTimeScale(range, area),
    valueScales: createValueScales(panels, area),
  };
}

export function drawMetricsChart(
  pen: Pen,
  chart: MetricsChartLayout,
  nowUs: number,
  gaps: readonly Gap[],
): void {
  const { plot, size, timeScale, valueScales } = chart;
  pen.rect('ground', 'band', chart, 0, { fill: pen.colors.band });
  drawHeader(pen, chart);
  const bottom = valueScales.at(-1)?.range()[0] ?? 0;
  const top = valueScales[0]?.range()[1] ?? 0;
  drawGaps(pen, gaps, timeScale, rect(chart.x, top, chart.w, bottom - top));
  for (const { value, text } of size === 'small' ? [] : timeTicks(timeScale)) {
    const x = clamp(
      timeScale(value),
      0,
      chart.x + chart.w - pen.measure(text, canvasFonts.figure.font) / 2 - 2,
    );
    pen.text(`time ${value}`, text, x, bottom + 19, {
      face: 'figure',
      fill: pen.colors.muted,
      align: 'center',
    });
  }
  valueScales.forEach((y, i) => {
    const panel = plot.panels[i];
    if (panel) pen.withOwner(`${plot.id} ${i}`, 1, () => drawPanel(pen, panel, chart, y));
  });
  drawNowLine(pen, chart, nowUs, bottom);
}

function drawHeader(pen: Pen, { plot, size, x, y, w }: MetricsChartLayout): void {
  const { text, muted, gossipText } = pen.colors;
  const maxWidth = w - 2 * PADDING_PX;
  if (size === 'small') {
    const textStyle = {
      face: w < 240 ? 'name' : 'clientName',
      fill: text,
      align: 'right',
    } as const;
    const valueWidth = pen.text(
      'figure',
      plot.keyMetric.value,
      x + w - PADDING_PX,
      y + 23,
      textStyle,
    );
    const { label, shortLabel = label } = plot.keyMetric;
    pen.text(
      'name',
      pen.pickFittingText([label, shortLabel], 'name', maxWidth - valueWidth - 6),
      x + PADDING_PX,
      y + 23,
      {
        face: 'name',
        fill: muted,
        maxWidth: maxWidth - valueWidth - 6,
      },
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

function drawPanel(pen: Pen, panel: PlotPanel, chart: MetricsChartLayout, y: LinearScale): void {
  const { line, lineStrong, muted, text } = pen.colors;
  const isSmall = chart.size === 'small';
  const [left = 0, right = 0] = chart.timeScale.range();
  const [bottom = 0] = y.range();
  const horizontalLine = (py: number) => [left, Math.round(py) + 0.5, right, Math.round(py) + 0.5];
  for (const { value, text: content } of isSmall ? [] : valueTicks(panel, y)) {
    pen.lines(`tick ${value}`, 'ruler', horizontalLine(y(value)), { stroke: line, width: 1 });
    pen.text(`value ${value}`, content, left - 8, y(value) + BASELINE_OFFSET_PX, {
      face: 'figure',
      fill: muted,
      align: 'right',
    });
  }
  for (const { value, label } of isSmall ? panel.guides.slice(0, 1) : panel.guides)
    pen.lines(label, 'ruler', horizontalLine(y(value)), {
      stroke: lineStrong,
      width: 1,
      dash: [3, 4],
    });
  drawMarks(pen, panel, chart, y);
  pen.lines('axis', 'ruler', horizontalLine(bottom), {
    stroke: isSmall ? lineStrong : text,
    width: isSmall ? 1 : 1.5,
  });
  if (isSmall) return;
  for (const { text: content, y: at } of layoutSeriesLabels(panel, y)) {
    const maxWidth = chart.x + chart.w - right - 8;
    pen.text(`${content} label`, content, right + 6, at + BASELINE_OFFSET_PX, {
      face: 'dense',
      fill: muted,
      maxWidth,
    });
  }
  drawAnnotations(pen, panel, chart, y);
}

function drawMarks(
  pen: Pen,
  { marks }: PlotPanel,
  { timeScale, size }: MetricsChartLayout,
  y: LinearScale,
): void {
  const [left = 0, right = 0] = timeScale.range();
  const [bottom = 0, top = 0] = y.range();
  const clip = rect(left - 4, top - 5, right - left + 8, bottom - top + 6);
  for (const [i, mark] of marks.entries()) {
    // Small charts omit the dots that mark a line's samples, but keep the dots that represent
    // commits.
    const isHidden = size === 'small' && mark.kind === 'dots' && mark.series !== 'commit';
    if (isHidden || mark.points.length === 0) continue;
    const placement = { id: `${pen.owner}.mark ${i}`, of: pen.owner, x: 0, y: 0, scale: 1, clip };
    const d = markSvgPath(mark, timeScale, y);
    pen.items.push({
      kind: 'path',
      role: 'mark',
      d,
      ...placement,
      ...plotMarkStyle(mark, pen.colors),
    });
  }
}

const MAX_ANNOTATIONS = 5;

function drawAnnotations(
  pen: Pen,
  { annotations = [] }: PlotPanel,
  { timeScale, x, w }: MetricsChartLayout,
  y: LinearScale,
): void {
  const occupied: Rect[] = [];
  // Show repeated annotations only once. The user can recognize the other occurrences by their
  // shape.
  const unique = annotations.filter(
    ({ text }, i) => annotations.findIndex((note) => note.text === text) === i,
  );
  for (const { at, text, isFailure } of unique) {
    const widthPx = pen.measure(text, canvasFonts.name.font);
    const box = rect(
      Math.min(timeScale(at[0]) + 8, x + w - widthPx - 4),
      y(at[1]) - 20,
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
function drawNowLine(
  pen: Pen,
  { timeScale, valueScales }: MetricsChartLayout,
  nowUs: number,
  bottom: number,
): void {
  const [left = 0, right = 0] = timeScale.range();
  const top = (valueScales[0]?.range()[1] ?? 0) - 5;
  const now = timeScale(nowUs);
  const from = Math.max(left, now + NOW_MARGIN_PX);
  if (from < right)
    pen.rect(
      'later',
      'state',
      rect(from, top, right - from + 4, bottom - top - 1),
      0,
      { fill: pen.colors.band },
      0.62,
    );
  if (now >= left && now <= right)
    pen.lines(
      'now',
      'mark',
      [now, top, now, bottom],
      { stroke: pen.colors.selected, width: 1 },
      0.6,
    );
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
  { plot, timeScale, valueScales: [y] }: MetricsChartLayout,
  range: TimeRange,
  px: number,
  py: number,
): ChartReadout | null {
  const timeUs = Math.round(clamp(timeScale.invert(px), range.fromUs, range.dataEndUs));
  const point = plot.isStepwise
    ? plot.points[pointIndexAtTime(plot, timeUs)]
    : least(
        plot.points,
        (each) =>
          Math.abs(timeScale(each.timeUs) - px) + Math.abs((y?.(each.value) ?? py) - py) / 8,
      );
  return point ? { plotId: plot.id, point, timeUs: plot.isStepwise ? timeUs : point.timeUs } : null;
}

/** Draws a ring around a data point. */
export function drawPointHighlight(
  pen: Pen,
  name: string,
  { timeScale, valueScales: [y] }: MetricsChartLayout,
  point: PlotPoint,
  stroke: string,
): void {
  if (!y) return;
  const x = timeScale(Math.max(point.timeUs, timeScale.domain()[0] ?? 0));
  const [bottom = 0, top = 0] = y.range();
  pen.circle(name, 'frame', x, clamp(y(point.value), top, bottom), 7, { stroke, width: 2 });
}
