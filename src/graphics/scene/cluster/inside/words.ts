/** Draws the followed row's value on a redo record or a small page. */
import type { RecordMark } from '../../../../analysis/cluster-model/model.ts';
import type { RowValue } from '../../../../analysis/history/row/row-value.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { baselineAt, drawRecordMark, font } from '../marks.ts';
import { pageOutline } from './parts.ts';

function drawWord(pen: Pen, name: string, value: RowValue, box: Rect, fill: string): void {
  const text = value ?? 'no row';
  const { x, y } = center(box);
  const [large, maxWidth] = [font(14, 650), box.w - 4];
  const face = box.h >= 18 && pen.measure(text, large.font) <= maxWidth ? large : font(12, 650);
  pen.text(`${name}-word`, text, x, baselineAt(y, face), { face, fill, maxWidth, align: 'center' });
}

/** Draws a record with its value, centered on `x` and `y`. Returns its bounds. */
export function drawWordRecord(
  pen: Pen,
  name: string,
  value: RowValue,
  mark: RecordMark,
  at: Rect,
): Rect {
  const { colors } = pen;
  const { w } = at;
  const box = rect(at.x - w / 2, at.y - at.h / 2, w, at.h);
  const fills: Partial<Record<RecordMark, string>> = {
    pending: colors.onRedo,
    annulled: colors.onRedo,
    durable: colors.onAck,
  };
  if (mark === 'collected') pen.rect(name, 'pip', box, 3, { stroke: colors.record, width: 1.25 });
  else if (mark === 'earlier') pen.rect(name, 'pip', box, 3, { fill: colors.line });
  else drawRecordMark(pen, name, mark, at);
  drawWord(pen, name, value, box, fills[mark] ?? colors.text);
  return box;
}

/** Draws a page that shows only the followed row, which is highlighted if it has the written value. */
export function drawWordPage(
  pen: Pen,
  name: string,
  value: RowValue,
  box: Rect,
  { stroke, isWritten }: { readonly stroke: string; readonly isWritten: boolean },
): void {
  const { card, redo, onRedo, muted } = pen.colors;
  pen.poly(name, 'chip', pageOutline(box, box.h / 4), { fill: card, stroke, width: 1.5 }, true);
  const h = Math.min(18, box.h - 4);
  const row = rect(box.x + 2, center(box).y - h / 2 + 1, box.w - 4, h);
  if (isWritten) pen.rect(`${name}-row`, 'state', row, 3, { fill: redo });
  drawWord(pen, name, value, row, isWritten ? onRedo : muted);
}
