import { drawXLabels } from '../chart-kit/axes.ts';
import type { PlotArea } from '../chart-kit/plot-area.ts';
import type { Tick } from '../chart-kit/ticks.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { describeFinding, drawFinding, type Finding } from './finding.ts';
import { FONTS } from './fonts.ts';
import type { IncidentLayout, StripLayout } from './incident-layout.ts';
import { drawLegend } from './legend.ts';
import {
  drawPlot,
  drawPlotBackground,
  drawPlotForeground,
  type PlotData,
  type PlotScale,
  plotAreaOf,
} from './plots.ts';

interface StripMarker {
  readonly seconds: number;
  readonly label: string;
}

/** One attempt at an incident, plotted over time. */
interface Strip {
  readonly name: string;
  /** Null until the attempt has been played to its end. */
  readonly outcome: {
    readonly label: string;
    readonly isResolved: boolean;
    readonly finding?: Finding;
  } | null;
  readonly data: PlotData;
  /** In order of time. */
  readonly markers: readonly StripMarker[];
}

/** The attempts at an incident. The last one is being played. */
export interface StripChart {
  readonly strips: readonly Strip[];
  readonly scale: PlotScale;
  /** Names what is plotted, and says that it is simulated. */
  readonly title: string;
  /** What the reader must know to interpret the numbers, such as AWS's published range. */
  readonly notes: readonly string[];
}

const UNPLAYED_ALPHA = 0.25;

function drawLabels(
  pen: Pen,
  { name, outcome }: Strip,
  { row, plot }: StripLayout,
  isAbove: boolean,
) {
  const { colors } = pen;
  const fill = outcome?.isResolved ? colors.ackText : colors.failText;
  const label = outcome?.label ?? '';
  if (isAbove) {
    const y = row.y + 17;
    const style = { face: FONTS.smallStrong, fill, align: 'right' } as const;
    const maxWidth = plot.w - 8 - pen.text('outcome', label, right(plot), y, style);
    pen.text('name', name, plot.x, y, { face: FONTS.small, maxWidth });
    return;
  }
  const [x, y, maxWidth] = [row.x + 16, center(row).y, plot.x - row.x - 24];
  pen.text('name', name, x, y - 4, { face: FONTS.small, maxWidth });
  const face = pen.widthOf(label, FONTS.strong) > maxWidth ? FONTS.tinyStrong : FONTS.strong;
  pen.text('outcome', label, x, y + 15, { face, fill, maxWidth });
}

function drawMarkerLines(pen: Pen, markers: readonly StripMarker[], plot: PlotArea) {
  const points = markers.flatMap(({ seconds }) => {
    const x = Math.round(plot.xOf(seconds));
    return [x, plot.y - 4, x, bottom(plot)];
  });
  pen.lines('markers', 'mark', points, { stroke: pen.colors.lineStrong, width: 1 });
}

/**
 * Labels the markers above the strips. A label goes right of its marker if it fits there, and is
 * omitted if it fits on neither side or repeats an earlier one.
 */
function drawMarkerLabels(
  pen: Pen,
  markers: readonly StripMarker[],
  plot: PlotArea,
  y: number,
): void {
  const { colors } = pen;
  const style = { face: FONTS.small, fill: colors.muted };
  const xs = markers.map(({ seconds }) => Math.round(plot.xOf(seconds)));
  let freeX = plot.x - 16;
  for (const [i, { label }] of markers.entries()) {
    const x = xs[i] ?? 0;
    pen.circle(`pin-${i}`, 'mark', x, y - 4, 2.5, { fill: colors.lineStrong });
    pen.lines(`stem-${i}`, 'mark', [x, y - 4, x, y + 14], { stroke: colors.lineStrong, width: 1 });
    const isNew = markers.findIndex((each) => each.label === label) === i;
    const width = pen.widthOf(label, style.face) + 12;
    const fitsRight = isNew && x + width <= (xs[i + 1] ?? right(plot) + 8);
    if (fitsRight) pen.text(`marker-${i}`, label, x + 8, y, style);
    else if (isNew && x - width >= freeX)
      pen.text(`marker-${i}`, label, x - 8, y, { ...style, align: 'right' });
    freeX = fitsRight ? x + width : x;
  }
}

function drawAxis(pen: Pen, { scale, title, notes }: StripChart, layout: IncidentLayout): void {
  const last = layout.strips.at(-1);
  if (!last) return;
  const { row } = last;
  const plot = plotAreaOf(last.plot, scale);
  const y = bottom(row) + 18;
  const style = { face: FONTS.tiny, fill: pen.colors.muted };
  const drawTimes = (...ticks: readonly Tick[]): void =>
    drawXLabels(pen, { ...row, x: plot.x, w: plot.w }, plot.xOf, ticks);
  const end: Tick = [scale.lengthSeconds, `${scale.lengthSeconds} s`];
  if (layout.hasLabelsAbove) {
    const [titleWidth = 0] = [title, ...notes].map((line, i) =>
      pen.text(`line-${i}`, line, row.x, y + 15 * i, { ...style, maxWidth: row.w }),
    );
    if (row.x + titleWidth + 44 < right(plot)) drawTimes(end);
    return;
  }
  const line = [title, ...notes].join(' · ');
  if (pen.widthOf(line, style.face) < plot.w - 112) {
    drawTimes([0, '0'], end);
    pen.text('title', line, center(plot).x, y, { ...style, align: 'center' });
    return;
  }
  // A long line also uses the space below the strips' labels.
  drawTimes(end);
  pen.text('title', line, row.x, y, { ...style, maxWidth: right(plot) - row.x - 48 });
}

/** Draws the parts of the chart that do not depend on the playhead. */
export function drawEarlierStrips(pen: Pen, chart: StripChart, layout: IncidentLayout): void {
  const { strips, scale } = chart;
  strips.forEach((strip, i) => {
    const place = layout.strips[i];
    if (!place || strips.length === 1) return;
    const plot = plotAreaOf(place.plot, scale);
    pen.withOwner(`strip-${i}`, 1, () => {
      if (i === strips.length - 1)
        pen.rect('current', 'band', place.row, 10, { fill: pen.colors.band });
      else {
        drawPlot(pen, strip.data, plot, scale);
        drawMarkerLines(pen, strip.markers, plot);
        if (strip.outcome?.finding) drawFinding(pen, strip.outcome.finding, plot);
      }
      drawLabels(pen, strip, place, layout.hasLabelsAbove);
    });
  });
  pen.withOwner('axis', 1, () => drawAxis(pen, chart, layout));
}

/** Lists the values that `drawEarlierStrips` depends on. A strip's markers change with its data. */
export const earlierStripsInputs = (
  { strips, scale, title, notes }: StripChart,
  { markerY }: IncidentLayout,
): readonly unknown[] => [
  markerY,
  scale.lengthSeconds,
  scale.maxValue,
  title,
  ...notes,
  ...strips.flatMap(({ name, outcome }) => [name, outcome]),
  ...strips.slice(0, -1).map(({ data }) => data),
];

/** Markers ahead of the playhead are hidden until the attempt has been played to its end. */
const visibleMarkers = ({ markers, outcome }: Strip, seconds: number): readonly StripMarker[] =>
  markers.filter((each) => outcome || each.seconds <= seconds);

/** Draws one layer of the current attempt up to the playhead, which is at `seconds`. */
type DrawCurrent = (pen: Pen, chart: StripChart, layout: IncidentLayout, seconds: number) => void;

/** Draws the parts of the current attempt that rarely change, which lie below `drawCurrentStrip`. */
export const drawCurrentStripBackground: DrawCurrent = (
  pen,
  { strips, scale },
  layout,
  seconds,
) => {
  const [strip, place] = [strips.at(-1), layout.strips.at(-1)];
  if (!strip || !place) return;
  const plot = plotAreaOf(place.plot, scale);
  if (strip.outcome && seconds < scale.lengthSeconds)
    pen.withOwner('unplayed', UNPLAYED_ALPHA, () => drawPlot(pen, strip.data, plot, scale));
  pen.withOwner('strip', 1, () => {
    drawPlotBackground(pen, strip.data, plot, Math.min(seconds, scale.lengthSeconds));
    drawMarkerLabels(pen, visibleMarkers(strip, seconds), plot, layout.markerY);
  });
};

export const drawCurrentStrip: DrawCurrent = (pen, { strips, scale }, layout, seconds) => {
  const [strip, place] = [strips.at(-1), layout.strips.at(-1)];
  if (!strip || !place) return;
  const { colors } = pen;
  const plot = plotAreaOf(place.plot, scale);
  pen.withOwner('strip', 1, () => {
    drawPlotForeground(pen, strip.data, plot, Math.min(seconds, scale.lengthSeconds));
    drawMarkerLines(pen, visibleMarkers(strip, seconds), plot);
    if (strips.length === 1) drawLegend(pen, strip.data, plot, seconds);
  });
  const finding = strip.outcome?.finding;
  if (finding) pen.withOwner('finding', 1, () => drawFinding(pen, finding, plot));
  const x = plot.xOf(seconds);
  const stroke = { stroke: colors.primary, width: 2.5 };
  pen.lines('playhead', 'mark', [x, plot.y - 4, x, bottom(plot)], stroke);
  pen.circle('playhead-knob', 'mark', x, bottom(plot), 5.5, { ...stroke, fill: colors.surface });
};

export const describeStrips = ({ strips, title, notes }: StripChart): string =>
  [
    title,
    ...notes,
    ...strips.flatMap(({ name, outcome, markers }) => {
      const times = markers.map(({ label, seconds }) => `${label} at ${Math.round(seconds)} s`);
      if (!outcome) return [];
      const found = outcome.finding ? [describeFinding(outcome.finding)] : [];
      return `${name}: ${[...times, outcome.label, ...found].join(', ')}`;
    }),
  ]
    .map((sentence) => `${sentence}.`)
    .join(' ');
