import { least } from 'd3-array';
import type { Rect } from '../drawing/display.ts';
import { clamp, overlaps, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { faces } from '../theme/fonts.ts';
import { labelsOf, type Scale, scaleOf, scalesOf, timeTicks, valueTicks } from './axes.ts';
import { plotMarkStyle } from './inks.ts';
import { barWidth, pathOf } from './paths.ts';
import type { Panel, Plot, PlotPoint } from './plot.ts';
import type { TimeRange } from './range.ts';

/** A chart in its place. */
export interface Chart extends Rect {
  readonly plot: Plot;
  /** `small`: its figure and its marks alone. `large`: the sentence below the picture is its finding. */
  readonly size: 'small' | 'titled' | 'large';
  readonly time: Scale;
  readonly values: readonly Scale[];
}

const EDGE_PX = 16;
const LINE_PX = 18;
/** Letters stand on a line: their middle is that much higher. */
const MIDDLE_PX = 4;

export function chartIn(plot: Plot, range: TimeRange, box: Rect, size: Chart['size']): Chart {
  const isSmall = size === 'small';
  const panels = isSmall ? plot.panels.slice(0, 1) : plot.panels;
  const isNamed = panels.some(
    ({ guides, marks }) => guides.length > 0 || marks.some(({ label }) => label),
  );
  const lines = 1 + (size === 'titled' ? 1 : 0) + (plot.seeds && !isSmall ? 1 : 0);
  const [left, right] = isSmall ? [EDGE_PX, EDGE_PX] : [EDGE_PX + 46, isNamed ? 80 : EDGE_PX + 8];
  const [top, bottom] = [(isSmall ? 16 : 24) + lines * LINE_PX, isSmall ? 10 : 28];
  const area = rect(
    box.x + left,
    box.y + top,
    box.w - left - right,
    Math.max(1, box.h - top - bottom),
  );
  return { ...box, plot, size, time: scaleOf(range, area), values: scalesOf(panels, area) };
}

export function drawChart(pen: Pen, chart: Chart, nowUs: number): void {
  const { plot, size, time, values } = chart;
  pen.rect('ground', 'band', chart, 0, { fill: pen.colors.band });
  drawHead(pen, chart);
  const bottom = values.at(-1)?.range()[0] ?? 0;
  const barPx = barWidth(plot.panels, time);
  for (const { at, text } of size === 'small' ? [] : timeTicks(time)) {
    const x = clamp(time(at), 0, chart.x + chart.w - pen.measure(text, faces.figure.font) / 2 - 2);
    pen.text(`time ${at}`, text, x, bottom + 19, {
      face: 'figure',
      fill: pen.colors.muted,
      align: 'center',
    });
  }
  values.forEach((y, i) => {
    const panel = plot.panels[i];
    if (panel) pen.for(`${plot.id} ${i}`, 1, () => drawPanel(pen, panel, chart, y, barPx));
  });
  drawNow(pen, chart, nowUs, bottom);
}

function drawHead(pen: Pen, { plot, size, x, y, w }: Chart): void {
  const { text, muted, gossipText } = pen.colors;
  const maxWidth = w - 2 * EDGE_PX;
  if (size === 'small') {
    const how = { face: w < 240 ? 'name' : 'clientName', fill: text, align: 'right' } as const;
    const taken = pen.text('figure', plot.figure.value, x + w - EDGE_PX, y + 23, how);
    const { label, short = label } = plot.figure;
    pen.text(
      'name',
      pen.wording([label, short], 'name', maxWidth - taken - 6),
      x + EDGE_PX,
      y + 23,
      {
        face: 'name',
        fill: muted,
        maxWidth: maxWidth - taken - 6,
      },
    );
    return;
  }
  const finding = pen.wording(
    [plot.finding, `${plot.figure.label}: ${plot.figure.value}`],
    'name',
    maxWidth,
  );
  const units = plot.panels.map(({ unit }) => unit).filter((unit) => unit !== 'ms' && unit !== '');
  const lines = [
    ...(size === 'titled' ? [[finding, text] as const] : []),
    [[plot.name, ...units].join(' · '), muted] as const,
    ...(plot.seeds ? [[plot.seeds, gossipText] as const] : []),
  ];
  lines.forEach(([content, fill], i) => {
    pen.text(`head ${i}`, content, x + EDGE_PX, y + 23 + i * LINE_PX, {
      face: i === 0 ? 'name' : 'dense',
      fill,
      maxWidth,
    });
  });
}

function drawPanel(pen: Pen, panel: Panel, chart: Chart, y: Scale, barPx: number): void {
  const { line, lineStrong, muted, text } = pen.colors;
  const isSmall = chart.size === 'small';
  const [left = 0, right = 0] = chart.time.range();
  const [bottom = 0] = y.range();
  const across = (py: number) => [left, Math.round(py) + 0.5, right, Math.round(py) + 0.5];
  for (const { at, text: content } of isSmall ? [] : valueTicks(panel, y)) {
    pen.lines(`tick ${at}`, 'ruler', across(y(at)), { stroke: line, width: 1 });
    pen.text(`value ${at}`, content, left - 8, y(at) + MIDDLE_PX, {
      face: 'figure',
      fill: muted,
      align: 'right',
    });
  }
  for (const { value, label } of isSmall ? panel.guides.slice(0, 1) : panel.guides)
    pen.lines(label, 'ruler', across(y(value)), { stroke: lineStrong, width: 1, dash: [3, 4] });
  drawMarks(pen, panel, chart, y, barPx);
  pen.lines('axis', 'ruler', across(bottom), {
    stroke: isSmall ? lineStrong : text,
    width: isSmall ? 1 : 1.5,
  });
  if (isSmall) return;
  for (const { text: content, y: at } of labelsOf(panel, y)) {
    const maxWidth = chart.x + chart.w - right - 8;
    pen.text(`${content} label`, content, right + 6, at + MIDDLE_PX, {
      face: 'dense',
      fill: muted,
      maxWidth,
    });
  }
  drawNotes(pen, panel, chart, y);
}

function drawMarks(
  pen: Pen,
  { marks }: Panel,
  { time, size }: Chart,
  y: Scale,
  barPx: number,
): void {
  const [left = 0, right = 0] = time.range();
  const [bottom = 0, top = 0] = y.range();
  const clip = rect(left - 4, top - 5, right - left + 8, bottom - top + 6);
  for (const [i, mark] of marks.entries()) {
    // In a small chart a line needs no dots on it.
    const isLeftOut = size === 'small' && mark.kind === 'dots' && mark.series !== 'commit';
    if (isLeftOut || mark.points.length === 0) continue;
    const where = { id: `${pen.owner}.mark ${i}`, of: pen.owner, x: 0, y: 0, scale: 1, clip };
    const d = pathOf(mark, time, y, barPx);
    pen.items.push({
      kind: 'path',
      role: 'mark',
      d,
      ...where,
      ...plotMarkStyle(mark, barPx, pen.colors),
    });
  }
}

const MAX_ANNOTATIONS = 5;

function drawNotes(pen: Pen, { notes = [] }: Panel, { time, x, w }: Chart, y: Scale): void {
  const taken: Rect[] = [];
  // Said once, it is understood of all that look the same.
  const firsts = notes.filter(({ text }, i) => notes.findIndex((note) => note.text === text) === i);
  for (const { at, text } of firsts) {
    const widthPx = pen.measure(text, faces.name.font);
    const box = rect(
      Math.min(time(at[0]) + 8, x + w - widthPx - 4),
      y(at[1]) - 20,
      widthPx + 6,
      16,
    );
    if (taken.length === MAX_ANNOTATIONS || taken.some((other) => overlaps(other, box))) continue;
    taken.push(box);
    pen.text(`note ${taken.length}`, text, box.x, box.y + 12, {
      face: 'name',
      fill: pen.colors.redoText,
    });
  }
}

/** What stands at the present moment itself is not dimmed. */
const NOW_MARGIN_PX = 4;

/** The present moment, and what comes after it dimmed. */
function drawNow(pen: Pen, { time, values }: Chart, nowUs: number, bottom: number): void {
  const [left = 0, right = 0] = time.range();
  const top = (values[0]?.range()[1] ?? 0) - 5;
  const now = time(nowUs);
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

/** What is read in a chart: one of its points, at a time that may lie after it where values hold. */
export interface ChartReading {
  readonly plot: Plot['id'];
  readonly point: PlotPoint;
  readonly timeUs: number;
}

/** The last point at or before a moment; the first where there is none. */
export const indexAt = ({ points }: Plot, timeUs: number): number =>
  Math.max(
    0,
    points.findLastIndex((point) => point.timeUs <= timeUs),
  );

/** Where values hold, what held there; else the nearest point, across before up and down. */
export function readingAt(
  { plot, time, values: [y] }: Chart,
  range: TimeRange,
  px: number,
  py: number,
): ChartReading | null {
  const timeUs = Math.round(clamp(time.invert(px), range.fromUs, range.dataEndUs));
  const point = plot.holds
    ? plot.points[indexAt(plot, timeUs)]
    : least(
        plot.points,
        (each) => Math.abs(time(each.timeUs) - px) + Math.abs((y?.(each.value) ?? py) - py) / 8,
      );
  return point ? { plot: plot.id, point, timeUs: plot.holds ? timeUs : point.timeUs } : null;
}

/** A ring around a point. */
export function drawRing(
  pen: Pen,
  name: string,
  { time, values: [y] }: Chart,
  point: PlotPoint,
  stroke: string,
): void {
  const x = time(Math.max(point.timeUs, time.domain()[0] ?? 0));
  if (y)
    pen.circle(name, 'frame', x, Math.max(y.range()[1] ?? 0, y(point.value)), 7, {
      stroke,
      width: 2,
    });
}
