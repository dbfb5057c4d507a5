/** Draws the followed row's value, in a redo record or in a page. */
import type { RecordMark } from '../../../../analysis/cluster-model/model.ts';
import type { PageValue } from '../../../../analysis/cluster-model/value-model.ts';
import type { RowValue } from '../../../../analysis/history/row/row-value.ts';
import { NO_ROW } from '../../../../text/word.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { baselineAt, drawRecordMark, font, pageOutline } from '../marks.ts';

const MIN_FONT_PX = 12;
const WEIGHT = 650;

/** A record without a value deletes the row. */
export const recordText = (value: RowValue): string => value ?? 'delete';

/** Returns the width of a record that holds `value` in type of this size. */
export const recordWidth = (pen: Pen, value: RowValue, sizePx: number): number =>
  Math.ceil(pen.measure(recordText(value), font(sizePx, WEIGHT).font)) + 10;

/** Centers text in a box. Text that is too long first gets smaller type, and is then cut. */
export function drawWord(pen: Pen, name: string, text: string, box: Rect, fill: string): void {
  if (box.h < MIN_FONT_PX) return;
  const maxWidth = box.w - 3;
  const fits = (px: number) =>
    px + 4 <= box.h && pen.measure(text, font(px, WEIGHT).font) < maxWidth - 3;
  const face = font([16, 14, 13].find(fits) ?? MIN_FONT_PX, WEIGHT);
  const { x, y } = center(box);
  pen.text(`${name}-value`, text, x, baselineAt(y, face), {
    face,
    fill,
    align: 'center',
    maxWidth,
  });
}

/** The color of the value in each mark. The other marks stand for a record that the node lacks. */
const INKS: Partial<Record<RecordMark, 'text' | 'onRedo' | 'onAck' | 'redoText'>> = {
  earlier: 'text',
  queued: 'redoText',
  pending: 'onRedo',
  durable: 'onAck',
  'beyond gap': 'redoText',
  annulled: 'onRedo',
};

/** Draws a record with its value. As in `drawRecordMark`, `at` gives its center and its size. */
export function drawValueRecord(
  pen: Pen,
  name: string,
  mark: RecordMark,
  value: RowValue,
  at: Rect,
): void {
  const { colors } = pen;
  const box = rect(at.x - at.w / 2, at.y - at.h / 2, at.w, at.h);
  if (mark === 'earlier')
    pen.rect(name, 'pip', box, 3, { fill: colors.zone, stroke: colors.record });
  else if (mark === 'collected') {
    pen.rect(name, 'pip', box, 3, { fill: colors.card, stroke: colors.record, dash: [3, 3] });
    const face = font(MIN_FONT_PX);
    const text =
      box.h < MIN_FONT_PX ? '' : pen.pickFittingText(['discarded', 'gone', ''], face, at.w - 2);
    pen.text(`${name}-gone`, text, at.x, baselineAt(at.y, face), {
      face,
      fill: colors.muted,
      align: 'center',
    });
  } else drawRecordMark(pen, name, mark, at);
  const ink = INKS[mark];
  if (ink) drawWord(pen, name, recordText(value), box, colors[ink]);
}

/** Draws a page with the followed row in its middle, or only its dashed outline if it is absent. */
export function drawValuePage(
  pen: Pen,
  name: string,
  page: PageValue | null,
  box: Rect,
  stroke: string,
): void {
  const { colors } = pen;
  const { x, y, w, h } = box;
  const style = page ? { fill: colors.card } : { dash: [3, 3] };
  pen.poly(name, 'chip', pageOutline(box), { ...style, stroke, width: 1.5 }, true);
  if (!page) return;
  const rowPx = Math.min(h - 2, h < 30 ? 16 : h < 44 ? 19 : 22);
  const row = rect(x + 2, y + (h - rowPx) / 2, w - 4, rowPx);
  const otherRows = [(y + row.y) / 2 + 0.5, (y + h + row.y + rowPx) / 2 - 0.5];
  if (h >= 32)
    pen.lines(
      `${name}-rows`,
      'detail',
      otherRows.flatMap((at) => [x + 7, at, x + w - 14, at]),
      { stroke },
      0.4,
    );
  if (page.isChanged) pen.rect(`${name}-row`, 'mark', row, 3, { fill: colors.redo });
  drawWord(
    pen,
    name,
    page.value ?? pen.pickFittingText([NO_ROW, 'none'], font(MIN_FONT_PX, WEIGHT), row.w - 3),
    row,
    page.isChanged ? colors.onRedo : colors.muted,
  );
}
