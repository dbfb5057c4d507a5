/** Charts the phases of both outages on one time axis, as far as they have come. */
import { scaleLinear } from 'd3-scale';
import type { FailoverModel, FailoverResult } from '../../../analysis/failover/model.ts';
import { PHASE_NAMES } from '../../../analysis/failover/phases.ts';
import { drawXLabels } from '../chart-kit/axes.ts';
import { axisFromZero, labelTicks } from '../chart-kit/ticks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import type { Rect } from '../drawing/display-list.ts';
import { insetRect, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { blend } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { chartFrame, drawPlayhead, formatOutage } from './chart-frame.ts';
import type { FailoverLayout } from './layout.ts';

/** The axis is the same for every log that can be tried, so its length gives no result away. */
const MIN_AXIS_US = 25_000_000;

export const waitFill = ({ surface, fail, dark }: SceneColors, phase: 'noticing' | 'restarting') =>
  blend(surface, fail, (phase === 'noticing' ? 0.13 : 0.26) + (dark ? 0.08 : 0));

export function planOutageChart({ aurora, mysql }: FailoverModel, layout: FailoverLayout) {
  const { title, plot } = chartFrame(layout);
  const gapPx = layout.px(5);
  const h = Math.floor((plot.h - gapPx) / 2);
  const rows = [
    { name: 'Aurora', recovery: PHASE_NAMES.recovery, result: aurora?.recording.result },
    { name: 'MySQL', recovery: 'replay', result: mysql?.recording.result },
  ].map((row, k) => ({ ...row, track: rect(plot.x, plot.y + k * (h + gapPx), plot.w, h) }));
  const lengths = rows.map(({ result }) => (result ? result.openUs - result.crashUs : 0));
  const axis = axisFromZero(lengths, MIN_AXIS_US, 5);
  const xOf = scaleLinear(axis.domain, [plot.x, right(plot)]).clamp(true);
  return { title, plot, rows, axis, xOf };
}

export type OutageChart = ReturnType<typeof planOutageChart>;

export function drawOutageAxes(pen: Pen, layout: FailoverLayout, chart: OutageChart): void {
  const { colors } = pen;
  const { face, px } = layout;
  const { title, plot, rows, axis, xOf } = chart;
  const titles = ['From the crash until it opens', 'Since the crash'];
  const titlePx = drawLabel(
    pen,
    'title',
    titles,
    { ...title, w: title.w * 0.35 },
    { face: face(15, 700), fill: colors.text },
  );
  const remarks = [
    'The two waits are our setting, and equal on both sides.',
    'The waits are our setting, and equal.',
    'equal waits: our setting',
  ];
  drawLabel(pen, 'setting', remarks, after(title, titlePx + px(12)), { face: face(14) });
  for (const { name, track } of rows) {
    const gutter = { ...track, x: title.x, w: plot.x - title.x - 4 };
    drawLabel(pen, name, [name], gutter, { face: face(15, 650), fill: colors.text });
    pen.rect(`${name}-track`, 'band', track, 4, { fill: colors.zone });
  }
  const ticks = labelTicks(axis.ticks, 's', 1e6);
  drawXLabels(pen, { ...plot, h: plot.h - 3 + px(3) }, xOf, ticks, { face: face(13) });
}

const waitWordings = (name: string, length: string, isOpen: boolean): readonly string[] => [
  isOpen ? `${name}, ${length} so far` : `${name} ${length}`,
  name,
];

function drawRow(
  pen: Pen,
  { face, px }: FailoverLayout,
  { xOf }: OutageChart,
  { track, recovery }: OutageChart['rows'][number],
  { crashUs, noticedUs, restartedUs, openUs }: FailoverResult,
  timeUs: number,
): void {
  const { colors } = pen;
  /** Returns the bar so far, which is visible however short it is. */
  const drawBar = (name: string, fromUs: number, toUs: number, fill: string): Rect => {
    const x = xOf(fromUs - crashUs);
    const bar = { ...track, x, w: Math.max(2, xOf(Math.min(toUs, timeUs) - crashUs) - x - 1) };
    pen.rect(name, 'mark', bar, 2, { fill });
    return bar;
  };
  const label = (name: string, wordings: readonly string[], box: Rect, fill: string): number =>
    drawLabel(pen, `${name}-label`, wordings, insetRect(box, px(8), 0), {
      face: face(14, 650),
      fill,
    });
  const lengthOf = (fromUs: number, toUs: number) => formatOutage(Math.min(toUs, timeUs) - fromUs);
  const waits = [
    ['noticing', crashUs, noticedUs],
    ['restarting', noticedUs, restartedUs],
  ] as const;
  for (const [kind, fromUs, toUs] of waits.filter(([, from, to]) => from < Math.min(to, timeUs))) {
    const wordings = waitWordings(PHASE_NAMES[kind], lengthOf(fromUs, toUs), timeUs < toUs);
    label(kind, wordings, drawBar(kind, fromUs, toUs, waitFill(colors, kind)), colors.text);
  }
  if (timeUs < restartedUs) return;
  const isOpen = timeUs >= openUs;
  if (isOpen) drawBar('open', openUs, Infinity, colors.ackTint);
  const bar = drawBar('recovery', restartedUs, openUs, colors.fail);
  const length = lengthOf(restartedUs, openUs);
  const wordings = [`${recovery} ${length}`, length];
  const rest = after(track, right(bar) - track.x);
  const isInside =
    label('recovery', bar.w > rest.w ? wordings : wordings.slice(0, 1), bar, colors.onFail) > 0;
  const outside = isOpen
    ? [`open: ${recovery} took ${length}`, `${length}, open`, length]
    : [`${recovery}, ${length} so far`, `${length} so far`, length];
  if (!isInside || isOpen)
    label('result', isInside ? ['open'] : outside, rest, isOpen ? colors.ackText : colors.failText);
}

export function drawOutages(pen: Pen, layout: FailoverLayout, chart: OutageChart, timeUs: number) {
  const crashUs = chart.rows[0]?.result?.crashUs ?? Infinity;
  if (timeUs <= crashUs) return;
  for (const row of chart.rows) {
    const { name, result } = row;
    if (result) pen.withOwner(name, 1, () => drawRow(pen, layout, chart, row, result, timeUs));
  }
  drawPlayhead(
    pen,
    chart.plot,
    chart.xOf(timeUs - crashUs),
    chart.rows.filter(({ result }) => result && timeUs > result.openUs).map(({ track }) => track),
  );
}
