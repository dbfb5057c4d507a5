/** Charts both piles during the burst. Each of MySQL's checkpoints cuts a step out of its pile. */
import { max } from 'd3-array';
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

export interface LoadChart {
  readonly title: Rect;
  readonly plot: Rect;
  readonly fromUs: number;
  readonly lengthUs: number;
  readonly xOf: (timeUs: number) => number;
  readonly aurora: readonly Point[];
  readonly mysql: readonly Point[];
  readonly checkpointXs: readonly number[];
  readonly capacityY: number;
  readonly logBytes: number;
}

const largestPile = ({ nodes }: AuroraState): number => max(nodes, ({ pile }) => pile.records) ?? 0;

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
  const maxRecords = Math.max(
    capacity,
    max(during(aurora.samples), (s) => largestPile(s.state)) ?? 0,
  );
  const xOf = scaleLinear([fromUs, toUs], [plot.x, right(plot)]).clamp(true);
  const yOf = scaleLinear([0, maxRecords], [bottom(plot), plot.y]);
  const line = <S>(samples: readonly Sample<S>[], recordsOf: (state: S) => number): Point[] =>
    during(samples)
      .map(({ timeUs, state }) => ({ x: xOf(timeUs), y: yOf(recordsOf(state)) }))
      .filter(({ x }, k, all) => Math.floor(x) !== Math.floor(all[k + 1]?.x ?? -1));
  return {
    title,
    plot,
    fromUs,
    lengthUs: toUs - fromUs,
    xOf,
    aurora: line(aurora.samples, largestPile),
    mysql: line(mysql.samples, ({ pile }) => pile.records),
    checkpointXs: mysql.checkpointsUs
      .filter((us) => fromUs <= us && us <= toUs)
      .map((us) => xOf(us)),
    capacityY: yOf(capacity),
    logBytes: mysql.logBytes,
  };
}

export function drawLoadAxes(pen: Pen, layout: FailoverLayout, chart: LoadChart): void {
  const { colors } = pen;
  const { face, px } = layout;
  const { title, plot, capacityY, fromUs, lengthUs } = chart;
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
  drawLabel(pen, 'checkpoints', wordings, after(key, px(12)), {
    face: face(13),
    fill: colors.pageText,
  });
  const lid = [plot.x, capacityY, right(plot), capacityY];
  pen.lines('capacity', 'ruler', lid, { stroke: colors.lineStrong, width: 1, dash: DASH });
  const size = formatRedo(chart.logBytes);
  const gutter = rect(title.x, capacityY - 7, plot.x - title.x - 6, 16);
  drawLabel(pen, 'size', [`${size} log`, size], gutter, { face: face(13), align: 'right' });
  drawBaseline(pen, plot, colors.lineStrong);
  const ticks = axisFromZero([], lengthUs, 5).ticks.filter((us) => us <= lengthUs);
  const xOf = (us: number): number => chart.xOf(fromUs + us);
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
  pen.poly('aurora', 'mark', flattenPoints(aurora), { stroke: colors.text, width: 1.5 });
  const style = { stroke: colors.pageStroke, isSolid: true };
  // The pages of a small log's many checkpoints would cover each other.
  const pagePx = Math.min(layout.px(14), plot.w / chart.checkpointXs.length);
  chart.checkpointXs.forEach((x, k) => {
    if (x <= nowX) drawPageIcon(pen, `checkpoint-${k}`, { x, y: plot.y }, pagePx, style);
  });
  drawPlayhead(pen, plot, nowX);
  const labels = [
    { text: 'MySQL', y: mysql.at(-1)?.y ?? floorY, fill: colors.ackText },
    {
      text: layout.isNarrow ? 'Aurora' : 'Aurora, per node',
      y: aurora.at(-1)?.y ?? floorY,
      fill: colors.text,
    },
  ];
  drawSeriesLabels(pen, { ...plot, w: nowX - plot.x }, labels, { face: layout.face(13, 650) });
}
