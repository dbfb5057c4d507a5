/** Charts what each size of MySQL's log gains under load, and what it costs after a crash. */
import { max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Wordings } from '../../../analysis/cluster/model.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { DASH } from '../cluster/marks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import type { Rect } from '../drawing/display-list.ts';
import { insetRect, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { formatOutage } from './chart-frame.ts';
import type { FailoverLayout } from './layout.ts';
import { waitFill } from './outage-chart.ts';
import { PUBLISHED_FAILOVER_SECONDS } from './published.ts';
import type { SizeRow } from './size-rows.ts';

/** Above this share of the most commits, a full log has cost too little to point out. */
const SLOWED_SHARE = 0.8;

type Scale = (value: number) => number;

const barIn = (cell: Rect, x: number, toX: number): Rect => ({
  ...insetRect(cell, 0, Math.max(1, Math.round(cell.h * 0.12))),
  x,
  w: Math.max(2, toX - x),
});

function drawLoadCell(
  pen: Pen,
  { face, px }: FailoverLayout,
  cell: Rect,
  row: SizeRow,
  maxCommits: number,
): void {
  const { colors } = pen;
  const { load, outage, isCalculated } = row;
  if (!load) {
    const idle = outage ? ['no load', 'idle'] : ['not tried yet', 'not tried'];
    const wordings = isCalculated
      ? [
          'for a busier server: calculated, not simulated',
          'calculated, not simulated',
          'calculated',
        ]
      : idle;
    drawLabel(pen, 'load', wordings, cell, { face: face(14) });
    return;
  }
  const figurePx = face(14).size * 2.6;
  const bar = barIn(cell, cell.x, cell.x + ((cell.w - figurePx) * load.commits) / maxCommits);
  pen.rect('commits', 'mark', bar, 2, { fill: colors.ack });
  const rest = after(cell, bar.w + px(6));
  const style = { face: face(14, 700), fill: colors.text };
  const countPx = drawLabel(pen, 'total', [formatNumber(load.commits)], rest, style);
  if (!load.hasStalled || load.commits > SLOWED_SHARE * maxCommits) return;
  const reasons = [
    'slower: writes wait on a full log',
    'writes wait: log full',
    'log full',
    'slow',
  ];
  drawLabel(pen, 'reason', reasons, after(rest, countPx + px(6)), {
    face: face(13, 600),
    fill: colors.failText,
  });
}

function drawOutageCell(
  pen: Pen,
  { face, px }: FailoverLayout,
  cell: Rect,
  row: SizeRow,
  xOf: Scale,
): void {
  if (!row.outage) return;
  const { colors } = pen;
  const { waitsUs, recoveryUs, replayedBytes } = row.outage;
  const waits = barIn(cell, cell.x, xOf(waitsUs) - 1);
  pen.rect('waits', 'mark', waits, 2, { fill: waitFill(colors, 'noticing') });
  const waitText = formatOutage(waitsUs);
  const inside = { face: face(13), align: 'center' } as const;
  drawLabel(
    pen,
    'waits-label',
    [`waits ${waitText}`, waitText, 'waits'],
    { ...cell, w: waits.w },
    inside,
  );
  const bar = barIn(cell, xOf(waitsUs), xOf(waitsUs + recoveryUs));
  const span = formatOutage(recoveryUs);
  const style = { face: face(14, 700), fill: colors.failText };
  if (row.isCalculated) {
    pen.rect('recovery', 'mark', bar, 2, {
      fill: waitFill(colors, 'restarting'),
      stroke: colors.failStroke,
      width: 1.25,
      dash: DASH,
    });
    const full = `+ up to ${span} to replay a full log`;
    const rate = formatRedo((replayedBytes / recoveryUs) * 1e6);
    const wordings = [`${full}, at an assumed ${rate}/s`, full, `+ up to ${span}`];
    drawLabel(pen, 'length', wordings, after({ ...cell, x: bar.x, w: bar.w }, px(8)), {
      ...style,
      fill: colors.text,
    });
    return;
  }
  pen.rect('recovery', 'mark', bar, 1, { fill: colors.fail });
  const rest = after(cell, right(bar) - cell.x + px(6));
  const spanPx = drawLabel(pen, 'length', [`+ ${span}`], rest, style);
  const size = formatRedo(replayedBytes);
  const causes =
    replayedBytes > 0 ? [`to replay ${size}`, size] : ['with nothing to replay', 'no replay'];
  drawLabel(pen, 'cause', causes, after(rest, spanPx + px(6)), { face: face(14) });
}

/** AWS's ranges are for the whole outage, and use the same scale. */
function drawPublished(pen: Pen, { face }: FailoverLayout, line: Rect, xOf: Scale): void {
  const { aurora, multiAz } = PUBLISHED_FAILOVER_SECONDS;
  const under = `under ${aurora.max} s`;
  const between = `${multiAz.min}–${multiAz.max} s`;
  const ranges = [
    {
      min: 0,
      ...aurora,
      wordings: [
        `Aurora: typically ${under}`,
        `Aurora: ${under}`,
        `Aurora <${aurora.max} s`,
        under,
      ],
    },
    {
      ...multiAz,
      wordings: [
        `RDS Multi-AZ: typically ${between}`,
        `Multi-AZ: ${between}`,
        `MySQL ${between}`,
        `RDS ${between}`,
        between,
      ],
    },
  ];
  ranges.forEach(({ min, max: maxSeconds, wordings }, k) => {
    const bar = barIn(line, xOf(min * 1e6), xOf(maxSeconds * 1e6) - 2);
    pen.rect(`range-${k}`, 'mark', bar, 2, { fill: pen.colors.raised });
    const style = { face: face(13, 600), fill: pen.colors.text, align: 'center' } as const;
    drawLabel(pen, `range-${k}-label`, wordings, { ...line, x: bar.x, w: bar.w }, style);
  });
}

export function drawSizeChart(pen: Pen, layout: FailoverLayout, rows: readonly SizeRow[]): void {
  const { colors } = pen;
  const { chart, face, px, isNarrow } = layout;
  const [namePx, loadPx] = isNarrow ? [0.26, 0.245] : [0.14, 0.31];
  const column = (from: number, to: number, y: number, h: number): Rect =>
    rect(Math.round(chart.x + chart.w * from), y, chart.w * (to - from) - (to < 1 ? px(12) : 0), h);
  const cells = (y: number, h: number) => ({
    name: rect(chart.x, y, chart.w * namePx - 2, h),
    load: column(namePx, namePx + loadPx, y, h),
    outage: column(namePx + loadPx, 1, y, h),
  });
  const [headPx, footPx] = [Math.max(16, px(30)), Math.max(23, px(38))];
  const rowPx = Math.min(
    Math.max(40, px(36)),
    Math.floor((chart.h - headPx - footPx) / rows.length),
  );
  const head = cells(chart.y, headPx);
  const heading = (name: string, wordings: Wordings, cell: Rect): number =>
    drawLabel(pen, name, wordings, cell, { face: face(15, 700), fill: colors.text });
  heading(
    'load',
    ['Throughput: commits during the burst', 'Throughput, in commits', 'Throughput', 'Speed'],
    head.load,
  );
  heading(
    'outage',
    [
      'Outage: equal waits (our setting) + recovery',
      'Outage: our waits + recovery',
      'Our waits + recovery',
      'Waits + recovery',
    ],
    head.outage,
  );
  const longestUs = max(rows, ({ outage }) => outage && outage.waitsUs + outage.recoveryUs) ?? 0;
  const axisUs = Math.max(longestUs, PUBLISHED_FAILOVER_SECONDS.multiAz.max * 1e6);
  const xOf = scaleLinear([0, axisUs], [head.outage.x, right(head.outage)]);
  const maxCommits = max(rows, ({ load }) => load?.commits) || 1;
  // All rows are worded alike.
  const fits = (name = ''): boolean => pen.measure(name, face(14, 700).font) <= head.name.w;
  const wording = [0, 1].find((k) => rows.every(({ names }) => fits(names[k]))) ?? 2;
  rows.forEach((row, k) => {
    const { name, load, outage } = cells(chart.y + headPx + k * rowPx, rowPx);
    pen.withOwner(`row-${k}`, 1, () => {
      const style = row.isShown ? { face: face(14, 700), fill: colors.text } : { face: face(14) };
      drawLabel(pen, 'name', row.names.slice(Math.min(wording, row.names.length - 1)), name, style);
      drawLoadCell(pen, layout, load, row, maxCommits);
      drawOutageCell(pen, layout, outage, row, xOf);
    });
  });
  const ruleY = chart.y + headPx + rows.length * rowPx + px(5);
  pen.lines('rule', 'ruler', [chart.x, ruleY - 0.5, right(chart), ruleY - 0.5], {
    stroke: colors.line,
    width: 1,
  });
  const foot = cells(ruleY + px(3), footPx - px(8));
  const sources = [
    'For comparison: real failovers, from AWS’s user guides',
    'AWS’s published times',
    'AWS says',
  ];
  drawLabel(
    pen,
    'source',
    sources,
    { ...foot.name, w: right(foot.load) - chart.x },
    { face: face(14) },
  );
  drawPublished(pen, layout, foot.outage, xOf);
}

export function describeSizeRow({ names, load, outage, isCalculated }: SizeRow): string {
  if (!outage) return `${names[0]}: not tried yet.`;
  const recovery = formatOutage(outage.recoveryUs);
  if (isCalculated)
    return `${names[0]}, calculated and not simulated: up to ${recovery} of recovery.`;
  const commits = load ? `${formatCount(load.commits, 'commit')} during the burst, and ` : '';
  return `${names[0]}: ${commits}${recovery} of recovery.`;
}
