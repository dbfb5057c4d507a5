/** Draws one write as a bar for each database, on one time axis. */

import { cumsum, pairs, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { BarSpan, Side, WriteBars } from '../../../../analysis/compare/clusters/model.ts';
import { formatMillis, formatSpan } from '../../../../text/time.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { after, bottom, center, insetRect, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { SIDE_NAMES, SIDES } from './layout.ts';

/** A longer interval would leave the hops no width, so the axis is cut there, and gives its length. */
const MAX_TO_SCALE_US = { busy: 200_000, idle: 10_000 };
const CUT_SHARE = 0.16;
const NAME_PX = 50;
const RESULT_PX = 52;

export function layoutBars(bars: WriteBars, foot: Rect) {
  const spans = SIDES.flatMap((side) => bars.rows[side].spans);
  const times = [
    bars.fromUs,
    ...spans.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    ...SIDES.flatMap((side) => bars.rows[side].committedUs ?? []),
  ];
  const knots = [...new Set(times)].sort((a, b) => a - b);
  const pieces = pairs(knots, (fromUs, toUs) => {
    const isBusy = spans.some((span) => span.fromUs <= fromUs && toUs <= span.toUs);
    return { fromUs, toUs, isCut: toUs - fromUs > MAX_TO_SCALE_US[isBusy ? 'busy' : 'idle'] };
  });
  const toScaleUs = 1 + sum(pieces, ({ fromUs, toUs, isCut }) => (isCut ? 0 : toUs - fromUs));
  const ends = [
    0,
    ...cumsum(pieces, ({ fromUs, toUs, isCut }) => (isCut ? toScaleUs * CUT_SHARE : toUs - fromUs)),
  ];
  const rowPx = foot.h > 50 ? 21 : 19;
  const area = rect(
    foot.x + NAME_PX,
    bottom(foot) - 2 * rowPx - 1,
    foot.w - NAME_PX - (bars.isRace ? 8 : RESULT_PX),
    2 * rowPx,
  );
  const xs = ends.map((end) => area.x + (area.w * end) / (ends.at(-1) || 1));
  const toX = pieces.length > 0 ? scaleLinear(knots, xs).clamp(true) : () => area.x;
  const boxOf = ({ fromUs, toUs }: Pick<BarSpan, 'fromUs' | 'toUs'>, { y, h }: Rect): Rect =>
    rect(toX(fromUs), y, toX(toUs) - toX(fromUs), h);
  return {
    bars,
    foot,
    area,
    toX,
    boxOf,
    endUs: knots.at(-1) ?? 0,
    cuts: pieces.filter(({ isCut }) => isCut),
  };
}

export type BarsLayout = ReturnType<typeof layoutBars>;

function drawSpan(pen: Pen, name: string, span: BarSpan, box: Rect, hasBegun: boolean): void {
  const { kind, wordings } = span;
  const { colors } = pen;
  const fill = {
    redo: colors.redo,
    binlog: colors.lineStrong,
    page: colors.pageStroke,
    wait: colors.line,
  }[kind];
  const isSolid = kind === 'redo' && hasBegun;
  pen.rect(name, 'chip', box, 2, { fill, alpha: isSolid ? 1 : hasBegun ? 0.4 : 0.18 });
  pen.labelIn(`${name}-label`, wordings, box, {
    face: font(12, 600),
    fill: isSolid ? colors.onRedo : colors.text,
    align: 'center',
  });
}

function drawRow(pen: Pen, side: Side, layout: BarsLayout, nowUs: number): void {
  const { bars, foot, area, toX, boxOf, cuts } = layout;
  const { colors } = pen;
  const { spans, committedUs } = bars.rows[side];
  const row = rect(area.x, area.y + (SIDES.indexOf(side) * area.h) / 2, area.w, area.h / 2 - 2);
  const name = { ...row, x: foot.x, w: NAME_PX - 6 };
  pen.labelIn(side, SIDE_NAMES[side], name, { face: font(12, 600), align: 'right' });
  pen.rect(`${side}-track`, 'band', row, 3, { fill: colors.zone });
  for (const [n, span] of spans.entries()) {
    const box = insetRect(boxOf(span, row), 0.5, 0);
    const isCut = cuts.some(({ fromUs }) => span.fromUs <= fromUs && fromUs < span.toUs);
    const hasBegun = !bars.isRace || span.fromUs <= nowUs;
    drawSpan(pen, `${side}-${n}`, isCut ? { ...span, wordings: [] } : span, box, hasBegun);
  }
  if (committedUs === null) return;
  const x = toX(committedUs);
  const isPast = !bars.isRace || committedUs <= nowUs;
  pen.circle(`${side}-commit`, 'mark', x, center(row).y, 5.5, {
    fill: isPast ? colors.ack : colors.card,
    stroke: colors.ackStroke,
    width: 1.5,
  });
  if (!bars.isRace)
    pen.labelIn(
      `${side}-time`,
      [formatMillis(committedUs, 1), formatSpan(committedUs)],
      { ...row, x: x + 9, w: right(foot) - x - 9 },
      { face: font(12, 650), fill: colors.text },
    );
}

export function drawBars(pen: Pen, layout: BarsLayout, nowUs: number): void {
  const { bars, foot, area, boxOf, cuts } = layout;
  const { colors } = pen;
  const top = { ...foot, h: area.y - foot.y };
  const title = bars.isRace
    ? `What ${bars.title} waits for, until each commit (●)`
    : `${bars.title}: what its commit (●) waited for, timed at the server`;
  pen.labelIn('title', [title, bars.title], after(top, NAME_PX));
  for (const side of SIDES) drawRow(pen, side, layout, nowUs);
  for (const [k, { fromUs, toUs }] of cuts.entries()) {
    const box = insetRect(boxOf({ fromUs, toUs }, area), 7, 0);
    const span = formatSpan(toUs - fromUs);
    pen.rect(`cut-${k}`, 'band', box, 0, { fill: colors.stage });
    const line = { ...insetRect(box, -5, 0), h: box.h / 2 };
    pen.labelIn(`cut-${k}-label`, [`… ${span} pass …`, `+${span}`, '…'], line, { align: 'center' });
  }
}

export function drawBarsPlayhead(pen: Pen, { area, toX, endUs }: BarsLayout, nowUs: number): void {
  if (nowUs > endUs + 1) return;
  const x = toX(nowUs);
  pen.lines('playhead', 'mark', [x, area.y - 1, x, bottom(area)], {
    stroke: pen.colors.selected,
    width: 2,
  });
}
