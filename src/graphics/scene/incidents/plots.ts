import { drawBaseline } from '../chart-kit/axes.ts';
import { createPlotArea, type PlotArea } from '../chart-kit/plot-area.ts';
import type { Rect } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { blend } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

/** The number of requests that started in one second, by outcome. */
interface RequestCounts {
  readonly succeeded: number;
  readonly failed: number;
  readonly hanging: number;
}

export interface MetricLine {
  readonly source: string;
  /** One value per second, or null where the source reported none. */
  readonly values: readonly (number | null)[];
}

export type PlotData =
  | { readonly kind: 'requests'; readonly seconds: readonly RequestCounts[] }
  | { readonly kind: 'metric'; readonly lines: readonly MetricLine[] };

/** The ends of a plot's axes. Plots that share a scale can be compared. */
export interface PlotScale {
  readonly lengthSeconds: number;
  readonly maxValue: number;
}

const DOT_PITCH_PX = 5;
/**
 * Hatching and dots are slow to paint, so they are drawn in tiles, of which a growing plot changes
 * only the last. This width is a whole number of device pixels at the common pixel ratios.
 */
const TILE_PX = 20;
const LINE_DASHES: readonly (readonly number[])[] = [[], [6, 3], [2, 3], [8, 3, 2, 3]];

export function maxPlotValue(data: PlotData): number {
  let max = 0;
  if (data.kind === 'requests')
    for (const { succeeded, failed, hanging } of data.seconds)
      max = Math.max(max, succeeded + failed + hanging);
  else
    for (const { values } of data.lines)
      for (const value of values) max = Math.max(max, value ?? 0);
  return max;
}

/** Returns the style of a source's line. An instance has the same style in every plot. */
export function lineStyle(colors: SceneColors, source: string) {
  const palette = [
    colors.text,
    colors.pageStroke,
    colors.gossipStroke,
    colors.warnText,
    colors.muted,
  ];
  const index = Number(source.replace(/\D/g, ''));
  return {
    stroke: palette[index % palette.length] ?? colors.text,
    dash: LINE_DASHES[index % LINE_DASHES.length] ?? [],
    width: 1.75,
  };
}

export function plotAreaOf(box: Rect, { lengthSeconds, maxValue }: PlotScale): PlotArea {
  const plot = createPlotArea(box, [0, lengthSeconds], [0, maxValue || 1]);
  plot.xOf.clamp(true);
  return plot;
}

/** A horizontal range of pixels in which the counts are constant. */
interface RequestSpan {
  readonly from: number;
  to: number;
  readonly counts: RequestCounts;
}

/** Merges equal neighbors, so that a steady load needs only a few shapes. */
function requestSpans(
  seconds: readonly RequestCounts[],
  plot: PlotArea,
  untilSeconds: number,
): readonly RequestSpan[] {
  const spans: RequestSpan[] = [];
  seconds.slice(0, Math.ceil(untilSeconds)).forEach((counts, second) => {
    const to = Math.round(plot.xOf(Math.min(second + 1, untilSeconds)));
    const last = spans.at(-1);
    const isSame = (key: keyof RequestCounts): boolean => last?.counts[key] === counts[key];
    if (last && isSame('succeeded') && isSame('failed') && isSame('hanging')) last.to = to;
    else spans.push({ from: last?.to ?? Math.round(plot.x), to, counts });
  });
  return spans;
}

/** Calls `draw` for each part of a span that lies within one tile. */
function forEachTile({ from, to }: RequestSpan, draw: (left: number, right: number) => void): void {
  for (let x = Math.floor(from / TILE_PX) * TILE_PX; x < to; x += TILE_PX)
    draw(Math.max(x, from), Math.min(x + TILE_PX, to));
}

/** Splits the spans at the start of the tile that is still growing. */
function splitAtLastTile(spans: readonly RequestSpan[]) {
  const x = Math.floor((spans.at(-1)?.to ?? 0) / TILE_PX) * TILE_PX;
  return {
    finished: spans
      .filter(({ from }) => from < x)
      .map((span) => (span.to > x ? { ...span, to: x } : span)),
    growing: spans
      .filter(({ to }) => to > x)
      .map((span) => (span.from < x ? { ...span, from: x } : span)),
  };
}

/** Fills the upper two bands of the stack of requests: failed (hatched) and hanging (dotted). */
function drawRequestTextures(pen: Pen, spans: readonly RequestSpan[], plot: PlotArea): void {
  const { colors } = pen;
  const y = (value: number): number => Math.round(plot.yOf(value));
  const tint = { fill: blend(colors.stage, colors.fail, 0.07) };
  for (const span of spans) {
    const { succeeded, failed } = span.counts;
    if (failed === 0) continue;
    const top = y(succeeded + failed);
    forEachTile(span, (left, right) => {
      const area = rect(left, top, right - left, y(succeeded) - top);
      pen.rect(`failed-${left}`, 'mark', area, 0, tint);
      pen.hatch(`hatch-${left}`, area, 0, colors.fail, 0.38, 7);
    });
  }
  const dotted = { stroke: colors.lineStrong, width: 1.5, dash: [1, 4] };
  for (const span of spans) {
    const { succeeded, failed, hanging } = span.counts;
    if (hanging === 0) continue;
    const top = y(succeeded + failed + hanging);
    forEachTile(span, (left, right) => {
      const dots: number[] = [];
      for (let x = Math.ceil(left / DOT_PITCH_PX) * DOT_PITCH_PX; x < right; x += DOT_PITCH_PX)
        dots.push(x, top, x, y(succeeded + failed));
      pen.lines(`hanging-${left}`, 'mark', dots, dotted);
    });
  }
}

/** Draws the upper edge of the failed requests, and the solid band of those that succeeded. */
function drawRequestOutlines(pen: Pen, spans: readonly RequestSpan[], plot: PlotArea): void {
  const { colors } = pen;
  const endX = spans.at(-1)?.to;
  if (endX === undefined) return;
  const y = (value: number): number => Math.round(plot.yOf(value));
  const failedEdges: number[] = [];
  const edge: number[] = [];
  for (const { from, to, counts } of spans) {
    const { succeeded, failed } = counts;
    if (failed > 0) failedEdges.push(from, y(succeeded + failed), to, y(succeeded + failed));
    edge.push(from, y(succeeded), to, y(succeeded));
  }
  pen.lines('failed', 'mark', failedEdges, { stroke: colors.failStroke, width: 1.25 });
  const outline = [...edge, endX, y(0), Math.round(plot.x), y(0)];
  pen.polygon('succeeded', 'mark', outline, { fill: blend(colors.stage, colors.ack, 0.2) });
  pen.poly('succeeded-edge', 'mark', edge, { stroke: colors.ackStroke, width: 1.75 });
}

function drawLines(
  pen: Pen,
  lines: readonly MetricLine[],
  plot: PlotArea,
  untilSeconds: number,
): void {
  for (const { source, values } of lines) {
    // A second without a value interrupts the line.
    const pieces: number[][] = [[]];
    values.slice(0, Math.floor(untilSeconds)).forEach((value, second) => {
      if (value === null) pieces.push([]);
      else pieces.at(-1)?.push(plot.xOf(second + 1), plot.yOf(value));
    });
    const style = lineStyle(pen.colors, source);
    pieces.forEach((points, k) => {
      if (points.length > 2) pen.poly(`line-${source}-${k}`, 'mark', points, style);
    });
  }
}

/** Draws a plot, or one of its layers, from the start of the run up to `untilSeconds`. */
type DrawPlot = (pen: Pen, data: PlotData, plot: PlotArea, untilSeconds: number) => void;

/** Draws the baseline and the finished tiles of the textures. */
export const drawPlotBackground: DrawPlot = (pen, data, plot, untilSeconds) => {
  drawBaseline(pen, plot, pen.colors.wire);
  if (data.kind !== 'requests') return;
  const { finished } = splitAtLastTile(requestSpans(data.seconds, plot, untilSeconds));
  drawRequestTextures(pen, finished, plot);
};

/** Draws the last tile and the shapes that span the plot, all of which change as it grows. */
export const drawPlotForeground: DrawPlot = (pen, data, plot, untilSeconds) => {
  if (data.kind === 'requests') {
    const spans = requestSpans(data.seconds, plot, untilSeconds);
    drawRequestTextures(pen, splitAtLastTile(spans).growing, plot);
    drawRequestOutlines(pen, spans, plot);
  } else drawLines(pen, data.lines, plot, untilSeconds);
};

export function drawPlot(pen: Pen, data: PlotData, box: Rect, scale: PlotScale): void {
  for (const draw of [drawPlotBackground, drawPlotForeground])
    draw(pen, data, plotAreaOf(box, scale), scale.lengthSeconds);
}
