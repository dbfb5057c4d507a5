/** Charts both piles during the burst. Each of MySQL's checkpoints cuts a step out of its pile. */
import { max, mean, pairs, rollups } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { AuroraState, FailoverModel, Sample } from '../../../analysis/failover/model.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { drawBaseline, drawSeriesLabels, drawXLabels } from '../chart-kit/axes.ts';
import { axisFromZero, labelTicks } from '../chart-kit/ticks.ts';
import { DASH, drawPageIcon } from '../cluster/marks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { flattenPoints } from '../drawing/route.ts';
import { chartFrame, drawPlayhead } from './chart-frame.ts';
import type { FailoverLayout } from './layout.ts';

/** A narrower plot leaves no room at its right for the longer label. */
const MIN_WIDE_PLOT_PX = 700;

export interface LoadChart {
  readonly title: Rect;
  readonly plot: Rect;
  readonly fromUs: number;
  readonly lengthUs: number;
  readonly xOf: (timeUs: number) => number;
  readonly aurora: readonly Point[];
  readonly mysql: readonly Point[];
  readonly checkpointXs: readonly number[];
  /** The stretches of the x axis in which writes wait for the log. */
  readonly stalls: readonly (readonly [number, number])[];
  readonly capacityY: number;
  readonly logBytes: number;
}

const meanPile = ({ nodes }: AuroraState): number => mean(nodes, ({ pile }) => pile.records) ?? 0;

/** Returns null unless both recordings have a burst that ends in a crash. */
export function planLoadChart(model: FailoverModel, layout: FailoverLayout): LoadChart | null {
  const [aurora, mysql] = [model.aurora?.recording, model.mysql?.recording];
  const [fromUs, toUs] = [mysql?.burstUs ?? null, mysql?.result?.crashUs];
  if (!aurora || !mysql || fromUs === null || toUs === undefined) return null;
  const { title, plot: area } = chartFrame(layout);
  const plot = { ...area, w: area.w - (layout.isNarrow ? 52 : layout.px(130)) };
  const during = <S>(samples: readonly Sample<S>[]) =>
    samples.filter(({ timeUs }) => fromUs <= timeUs && timeUs <= toUs);
  const capacity = mysql.logBytes / mysql.recordBytes;
  const maxRecords = Math.max(capacity, max(during(aurora.samples), (s) => meanPile(s.state)) ?? 0);
  const xOf = scaleLinear([fromUs, toUs], [plot.x, right(plot)]).clamp(true);
  const yOf = scaleLinear([0, maxRecords], [bottom(plot), plot.y + layout.px(10)]);
  /** Averages the samples in steps of `stepPx`. */
  const line = <S>(
    samples: readonly Sample<S>[],
    recordsOf: (state: S) => number,
    stepPx: number,
  ): Point[] =>
    rollups(
      during(samples),
      (step) => yOf(mean(step, ({ state }) => recordsOf(state)) ?? 0),
      ({ timeUs }) => Math.ceil(xOf(timeUs) / stepPx) * stepPx,
    ).map(([x, y]) => ({ x, y }));
  return {
    title,
    plot,
    fromUs,
    lengthUs: toUs - fromUs,
    xOf,
    aurora: line(aurora.samples, meanPile, 8),
    mysql: line(mysql.samples, ({ pile, pendingRecords }) => pile.records + pendingRecords, 1),
    checkpointXs: mysql.checkpointsUs.map((us) => xOf(us)),
    stalls: pairs(during(mysql.samples))
      .filter(([{ state }]) => state.stalledWrites > 0)
      .map(([from, to]) => [xOf(from.timeUs), xOf(to.timeUs)]),
    capacityY: yOf(capacity),
    logBytes: mysql.logBytes,
  };
}

export function drawLoadAxes(pen: Pen, layout: FailoverLayout, chart: LoadChart): void {
  const { colors } = pen;
  const { face, px } = layout;
  const { title, plot, capacityY, lengthUs } = chart;
  const titles = ['Redo that no page has yet, during the burst', 'Redo that no page has yet'];
  const titlePx = drawLabel(
    pen,
    'title',
    titles,
    { ...title, w: title.w * 0.6 },
    { face: face(15, 700), fill: colors.text },
  );
  const key = after(title, titlePx + px(28));
  drawPageIcon(pen, 'checkpoint', { x: key.x, y: center(key).y }, px(14), {
    stroke: colors.pageStroke,
    isSolid: true,
  });
  const wordings = ['a checkpoint: MySQL has written pages', 'MySQL checkpoint', 'checkpoint'];
  const keyPx = drawLabel(pen, 'checkpoints', wordings, after(key, px(12)), {
    face: face(13),
    fill: colors.pageText,
  });
  const stallKey = after(key, keyPx + px(32));
  const stallStyle = { face: face(13, 600), fill: colors.failText };
  if (chart.stalls.length > 0)
    drawLabel(pen, 'stalls', ['— the log is full, so writes wait', '— full'], stallKey, stallStyle);
  const size = formatRedo(chart.logBytes);
  const gutter = rect(title.x, capacityY - 7, plot.x - title.x - 6, 16);
  drawLabel(pen, 'size', [`${size} log`, size], gutter, { face: face(13), align: 'right' });
  drawBaseline(pen, plot, colors.lineStrong);
  const ticks = axisFromZero([], lengthUs, 5).ticks.filter((us) => us <= lengthUs);
  const xOf = scaleLinear([0, lengthUs], [plot.x, right(plot)]);
  drawXLabels(pen, { ...plot, h: plot.h - 4 }, xOf, labelTicks(ticks, 's', 1e6), {
    face: face(13),
  });
}

export function drawLoad(pen: Pen, layout: FailoverLayout, chart: LoadChart, timeUs: number): void {
  if (timeUs <= chart.fromUs) return;
  const { colors } = pen;
  const { plot } = chart;
  const [nowX, floorY] = [chart.xOf(timeUs), bottom(plot)];
  const soFar = (points: readonly Point[]): readonly Point[] => {
    const past = points.filter(({ x }) => x <= nowX);
    return [...past, { x: nowX, y: past.at(-1)?.y ?? floorY }];
  };
  const [aurora, mysql] = [soFar(chart.aurora), soFar(chart.mysql)];
  const area = [mysql[0]?.x ?? nowX, floorY, ...flattenPoints(mysql), nowX, floorY];
  pen.poly('mysql-area', 'mark', area, { fill: colors.ackTint }, true);
  pen.poly('mysql', 'mark', flattenPoints(mysql), { stroke: colors.ackStroke, width: 2 });
  pen.poly('aurora', 'mark', flattenPoints(aurora), { stroke: colors.text, width: 1.25 });
  const y = chart.capacityY;
  pen.lines('capacity', 'ruler', [plot.x, y, nowX, y], {
    stroke: colors.lineStrong,
    width: 1,
    dash: DASH,
  });
  const stalls = chart.stalls
    .filter(([x]) => x < nowX)
    .flatMap(([x, toX]) => [x, y, Math.min(toX, nowX), y]);
  pen.lines('stalls', 'mark', stalls, { stroke: colors.failStroke, width: 3 });
  const style = { stroke: colors.pageStroke, isSolid: true };
  // The pages of a small log's many checkpoints would cover each other.
  const pagePx = Math.min(layout.px(14), (0.7 * plot.w) / chart.checkpointXs.length);
  chart.checkpointXs.forEach((x, k) => {
    if (x <= nowX) drawPageIcon(pen, `checkpoint-${k}`, { x, y: plot.y }, pagePx, style);
  });
  drawPlayhead(pen, plot, nowX);
  const labels = [
    { text: 'MySQL', y: mysql.at(-1)?.y ?? floorY, fill: colors.ackText },
    {
      text: plot.w < MIN_WIDE_PLOT_PX ? 'Aurora' : 'an Aurora node',
      y: aurora.at(-1)?.y ?? floorY,
      fill: colors.text,
    },
  ];
  drawSeriesLabels(pen, { ...plot, w: nowX - plot.x + 2, h: plot.h - 3 }, labels, {
    face: layout.face(13, 650),
  });
}
