import { scaleLinear, scaleLog } from 'd3-scale';
import type {
  Curve,
  CurvePoint,
  CurvesReport,
} from '../../../analysis/lab/curves/curves-report.ts';
import { formatNumber } from '../../../text/format.ts';
import { drawBaseline, drawXLabels, drawYAxis } from '../chart-kit/axes.ts';
import { createPlotArea, type PlotArea } from '../chart-kit/plot-area.ts';
import { axisFromZero, type Tick } from '../chart-kit/ticks.ts';
import { rect, rectAround } from '../drawing/geometry.ts';
import { createSceneLayers, NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import {
  curvePointId,
  describeCurvePoint,
  formatCurveValue,
  provenanceLabel,
} from './curves-text.ts';

const MARGIN_PX = 16;
/**
 * The space above the chart for the legend and the y-axis label. `FOOTER_PX` is the space below it
 * for the x-axis ticks and label.
 */
const HEADER_PX = 72;
const FOOTER_PX = 48;
const DIGIT_WIDTH_PX = 8;
/** The horizontal gap between the outermost points and the ends of the grid lines. */
const INSET_PX = 32;
const HIT_TARGET_PX = 28;
const MIN_SEPARATION_PX = 3;
const MIN_LARGE_HEIGHT_PX = 340;

interface CurveChart extends PlotArea {
  readonly pen: Pen;
  readonly report: CurvesReport;
  /** True if the chart is large enough for value labels in a large font. */
  readonly isLarge: boolean;
}

const allPoints = ({ curves }: CurvesReport) => curves.flatMap(({ points }) => points);

/**
 * Builds a chart of simulated curves, with published values drawn as rings. It has only a note if
 * `report` is null.
 */
export function buildCurvesPicture(
  report: CurvesReport | null,
  cursor: string | null,
  viewport: Viewport,
): Picture {
  const { ground, actors: pen, scene } = createSceneLayers(viewport);
  const { widthPx, heightPx } = viewport;
  ground.rect('ground', 'band', rect(0, 0, widthPx, heightPx), 0, { fill: pen.colors.band });
  if (report === null) {
    const style = { face: 'dense', align: 'center' } as const;
    pen.text('empty', 'The curves appear when the runs finish.', widthPx / 2, heightPx / 2, style);
    return { scene, hitTargets: [] };
  }
  const isLarge = widthPx >= NARROW_VIEWPORT_PX && heightPx >= MIN_LARGE_HEIGHT_PX;
  const area = drawAxes(pen, report, widthPx - MARGIN_PX, heightPx - FOOTER_PX);
  const chart = { ...area, pen, report, isLarge };
  drawLegend(chart);
  const hitTargets = report.curves.flatMap((curve, i) => drawCurve(chart, curve, i));
  const focused = hitTargets.find(({ id }) => id === cursor);
  if (focused) pen.rect('cursor', 'frame', focused, 6, { stroke: pen.colors.text, width: 2 });
  return { scene, hitTargets };
}

function yAxisOf(report: CurvesReport) {
  const values = allPoints(report).flatMap(({ least: min, most: max, published }) => [
    min,
    max,
    published?.value ?? max,
  ]);
  if (report.scale === 'linear') return axisFromZero(values, 1, 5);
  const domain = [Math.min(...values) / 1.4, Math.max(...values) * 1.2];
  const ticks = scaleLog().domain(domain).ticks();
  return { domain, ticks: ticks.filter((tick) => /^[125]0*$/.test(`${tick}`)) };
}

const numberTick = (value: number): Tick => [value, formatNumber(value)];

function drawAxes(pen: Pen, report: CurvesReport, right: number, bottom: number): PlotArea {
  const { domain, ticks } = yAxisOf(report);
  const left = MARGIN_PX + DIGIT_WIDTH_PX * formatNumber(ticks.at(-1) ?? 0).length + 8;
  const steps = [...new Set(allPoints(report).map(({ x }) => x))];
  const isLog = report.scale === 'log';
  const area = createPlotArea(
    rect(left, HEADER_PX, right - left, bottom - HEADER_PX),
    [Math.min(...steps), Math.max(...steps)],
    domain,
    isLog ? scaleLog : scaleLinear,
  );
  area.xOf.range([left + INSET_PX, right - INSET_PX]);
  drawYAxis(pen, area, ticks.map(numberTick));
  if (!isLog) drawBaseline(pen, area);
  drawXLabels(pen, area, area.xOf, steps.map(numberTick));
  const faint = { face: 'dense', fill: pen.colors.muted } as const;
  pen.text('x unit', report.xLabel, (left + right) / 2, bottom + 38, { ...faint, align: 'center' });
  const yLabel = report.yLabel + (isLog ? ' (log scale)' : '');
  pen.text('y unit', yLabel, MARGIN_PX, HEADER_PX - 26, faint);
  return area;
}

function drawLegend({ pen, report }: CurveChart): void {
  const y = 20;
  let x = MARGIN_PX + 6;
  const drawLabel = (text: string): void => {
    x +=
      34 +
      pen.text(`key ${text} text`, text, x + 15, y + 4, { face: 'name', fill: pen.colors.text });
  };
  report.curves.forEach((curve, i) => {
    drawMarker(pen, `key ${curve.name}`, i, x, y);
    drawLabel(report.curves.length > 1 ? curve.name : report.kind);
  });
  for (const isDerived of [false, true]) {
    const publishedValue = allPoints(report).find(
      ({ published }) => published?.isDerived === isDerived,
    )?.published;
    if (!publishedValue) continue;
    drawPublishedMarker(pen, `key ${provenanceLabel(publishedValue)}`, isDerived, x, y);
    drawLabel(provenanceLabel(publishedValue));
  }
}

function drawCurve(
  chart: CurveChart,
  { name, points }: Curve,
  index: number,
): readonly HitTarget[] {
  const { pen, report, xOf, yOf } = chart;
  const stroke = index === 0 ? pen.colors.ackStroke : pen.colors.redoStroke;
  const line = points.flatMap((point) => [xOf(point.x), yOf(point.simulated)]);
  pen.poly(name, 'mark', line, { stroke, width: 3 });
  return points.map((point) => {
    const { simulated, least: min, most: max, published } = point;
    const id = curvePointId(report, name, point);
    const [px, py] = [xOf(point.x), yOf(simulated)];
    pen.lines(`${id} seeds`, 'ruler', [px, yOf(min), px, yOf(max)], { stroke, width: 1.5 });
    if (published)
      drawPublishedMarker(pen, `${id} paper`, published.isDerived, px, yOf(published.value));
    drawMarker(pen, id, index, px, py);
    drawValueLabels(chart, id, point);
    const box = rectAround({ x: px, y: py }, HIT_TARGET_PX);
    return { id, name: describeCurvePoint(report, name, point), entity: null, ...box };
  });
}

/**
 * Labels a point with its simulated value, unless another curve's marker is in the way. If the
 * published value is visibly different, it gets a label too. Labels go above their markers, except
 * that the lower of the two values is labeled below.
 */
function drawValueLabels(
  { pen, report, isLarge, x, xOf, yOf }: CurveChart,
  id: string,
  point: CurvePoint,
): void {
  const { simulated, published } = point;
  // Curves rise to the right, so a label above a point is shifted left to stay clear of the line.
  const [belowPx, offsetPx] = [isLarge ? 32 : 25, 12];
  const face = isLarge ? 'cardTitle' : 'name';
  const drawValue = (name: string, value: number, isBelow: boolean, fill: string): void => {
    const text = formatCurveValue(value);
    // Keep the first point's label clear of the axis labels.
    const minX = x + pen.widthOf(text, face) / 2;
    const px = Math.max(minX, xOf(point.x) - (isBelow ? 0 : offsetPx));
    pen.text(`${id} ${name}`, text, px, yOf(value) + (isBelow ? belowPx : -18), {
      face,
      fill,
      align: 'center',
    });
  };
  const abovePx = (value: number): number => yOf(simulated) - yOf(value);
  const paperPx = published ? abovePx(published.value) : 0;
  if (published && Math.abs(paperPx) > MIN_SEPARATION_PX)
    drawValue('paper text', published.value, paperPx < 0, pen.colors.muted);
  const isCovered = allPoints(report).some(
    (other) =>
      other.x === point.x &&
      other.simulated > simulated &&
      abovePx(other.simulated) < HIT_TARGET_PX + canvasFonts[face].size / 2,
  );
  if (!isCovered) drawValue('text', simulated, paperPx > MIN_SEPARATION_PX, pen.colors.text);
}

/**
 * Draws a point's marker. Each curve has its own shape, and the same color as its system has in the
 * Compare view.
 */
function drawMarker(pen: Pen, id: string, index: number, x: number, y: number): void {
  const { ack, redo, redoStroke } = pen.colors;
  if (index === 0) pen.circle(id, 'mark', x, y, 6, { fill: ack });
  else pen.rect(id, 'mark', rect(x - 6, y - 6, 12, 12), 2, { fill: redo, stroke: redoStroke });
}

function drawPublishedMarker(pen: Pen, id: string, isDerived: boolean, x: number, y: number): void {
  const style = isDerived
    ? { stroke: pen.colors.muted, dash: [2, 3] }
    : { stroke: pen.colors.text };
  pen.circle(id, 'mark', x, y, 10, { ...style, width: 1.5 });
}
