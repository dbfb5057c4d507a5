/** Draws what the logs share: the LSN axis, the mini-transactions, and the highlighted columns. */

import type { LogColumn, SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, overlaps, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { baselineIn, type SixLogsLayout } from './layout.ts';
import { drawSclMark } from './log-row.ts';

/** Returns a function that reserves a box for a label, or returns false if the space is taken. */
function createLabelPlacer(): (box: Rect) => boolean {
  const placed: Rect[] = [];
  return (box) => {
    const isFree = !placed.some((each) => overlaps(each, box));
    if (isFree) placed.push(box);
    return isFree;
  };
}

/** Adjacent columns that are highlighted for the same reason. */
interface Span {
  readonly first: LogColumn;
  last: LogColumn;
}

function spansOf({ columns }: SixLogs): readonly Span[] {
  const spans: Span[] = [];
  for (const column of columns) {
    const span = spans.at(-1);
    if (span?.last.isAnnulled === column.isAnnulled && span.last.isInWrite === column.isInWrite)
      span.last = column;
    else spans.push({ first: column, last: column });
  }
  return spans.filter(({ first }) => first.isAnnulled || first.isInWrite);
}

function spanLabel({ isAnnulled, isInWrite }: LogColumn, { focus }: SixLogs): string {
  if (!isInWrite) return 'annulled';
  if (focus === 'commit record') return isAnnulled ? 'annulled' : focus;
  return isAnnulled ? 'this write: annulled' : 'this write’s records';
}

/** Tints and labels the write's columns and the annulled ones, then adds a legend if it fits. */
export function drawSpans(pen: Pen, logs: SixLogs, layout: SixLogsLayout): void {
  const { colors } = pen;
  const { spans: strip, body, pitch, xOf, fonts, nameX } = layout;
  const place = createLabelPlacer();
  const y = baselineIn(strip, fonts.strong);
  for (const { first, last } of spansOf(logs).toReversed()) {
    const [tint, fill] = first.isAnnulled
      ? [colors.fail, colors.failText]
      : [colors.redo, colors.redoText];
    const band = rect(
      xOf(first.lsn) - pitch / 2,
      body.y,
      xOf(last.lsn) - xOf(first.lsn) + pitch,
      body.h,
    );
    const [name, text] = [`span-${first.lsn}`, spanLabel(first, logs)];
    pen.rect(name, 'band', band, 0, { fill: tint }, first.isAnnulled ? 0.09 : 0.14);
    const w = pen.measure(text, fonts.strong.font) + 16;
    const chip = rect(
      clamp(center(band).x - w / 2, strip.x, right(strip) - w),
      strip.y,
      w,
      strip.h,
    );
    if (strip.h === 0 || !place(chip)) continue;
    pen.rect(`${name}-chip`, 'chip', chip, 6, { fill: tint }, 0.16);
    pen.text(`${name}-label`, text, center(chip).x, y, {
      face: fonts.strong,
      fill,
      align: 'center',
    });
  }
  const legend = ['segment complete LSN (SCL)', 'SCL']
    .slice(layout.isBrief ? -1 : 0)
    .find((text) => place(rect(nameX, strip.y, pen.measure(text, fonts.label.font) + 22, strip.h)));
  if (strip.h === 0 || !legend) return;
  drawSclMark(pen, nameX + 6, y - 9, 8);
  pen.text('legend', legend, nameX + 18, y, { face: fonts.label, fill: colors.muted });
}

/** Labels as many columns as fit, starting with the last of `keyLsns`, and then the ends of mini-transactions. */
export function drawLsnAxis(
  pen: Pen,
  { columns }: SixLogs,
  { axis, fonts, nameX, xOf }: SixLogsLayout,
  keyLsns: readonly (Lsn | null)[],
): void {
  const { colors } = pen;
  if (axis.h === 0) return;
  const y = baselineIn(axis, fonts.axis);
  const place = createLabelPlacer();
  const titlePx = pen.text('axis', 'LSN', nameX, y, { face: fonts.strong, fill: colors.muted });
  place({ ...axis, x: nameX, w: titlePx });
  const priority = ({ lsn, endsMtr }: LogColumn): number =>
    2 * keyLsns.indexOf(lsn) + Number(endsMtr);
  for (const column of columns.toSorted((a, b) => priority(b) - priority(a) || b.lsn - a.lsn)) {
    const { lsn, isAnnulled, isInWrite } = column;
    const w = pen.measure(String(lsn), fonts.axis.font) + 6;
    if (!place({ ...axis, x: xOf(lsn) - w / 2, w })) continue;
    const fill = isAnnulled ? colors.failText : isInWrite ? colors.redoText : colors.muted;
    pen.text(`lsn-${lsn}`, String(lsn), xOf(lsn), y, { face: fonts.axis, fill, align: 'center' });
  }
}

/** Draws an axis break across the logs wherever a recovery skipped a range of LSNs. */
export function drawJumps(
  pen: Pen,
  { columns }: SixLogs,
  { body, pitch, xOf }: SixLogsLayout,
): void {
  for (const { lsn } of columns.filter(({ followsJump }) => followsJump)) {
    const [x, y] = [xOf(lsn) - pitch / 2, bottom(body)];
    pen.rect(`jump-${lsn}`, 'ruler', rect(x - 2.5, body.y, 5, body.h), 0, {
      fill: pen.colors.stage,
    });
    const slashes = [x - 5, y + 1, x, y - 8, x, y + 1, x + 5, y - 8];
    pen.lines(`break-${lsn}`, 'ruler', slashes, { stroke: pen.colors.muted, width: 1.25 });
  }
}

/** Draws a bracket over each mini-transaction with a diamond at its end. */
export function drawMiniTransactions(pen: Pen, { columns }: SixLogs, layout: SixLogsLayout): void {
  const { colors } = pen;
  const { mtrs, xOf, logLeft, isLarge } = layout;
  if (mtrs.h === 0) return;
  const [{ y }, r] = [center(mtrs), isLarge ? 6 : 4.5];
  const stroke = { stroke: colors.tick, width: 1.25 };
  columns.forEach(({ lsn, endsMtr }, i) => {
    const [x, name] = [xOf(lsn), `mtr-${lsn}`];
    if (endsMtr) {
      pen.poly(name, 'mark', [x - r, y, x, y - r, x + r, y, x, y + r], { fill: colors.text }, true);
      return;
    }
    const start = columns[i - 1]?.endsMtr ? [x, y + r, x, y] : [];
    pen.lines(name, 'ruler', [...start, x, y, xOf(columns[i + 1]?.lsn ?? lsn + 1), y], stroke);
  });
  const style = {
    face: createCanvasFont('ui', 12, 500),
    fill: colors.muted,
    align: 'right',
  } as const;
  const baseline = baselineIn(mtrs, style.face);
  const title = logLeft - mtrs.x > 134 ? 'mini-transactions' : 'MTR';
  pen.text('mtrs', title, logLeft, baseline, style);
}

export function drawSclHeading(pen: Pen, { mtrs, fonts, sclRight }: SixLogsLayout): void {
  const style = { face: fonts.strong, fill: pen.colors.muted, align: 'right' } as const;
  if (mtrs.h > 0) pen.text('scls', 'SCL', sclRight, baselineIn(mtrs, style.face), style);
}
