/** Draws the followed row's value, in a redo record or in a page. */
import type { RecordMark, Wordings } from '../../../../analysis/cluster/model.ts';
import type { DiskValue, PageValue } from '../../../../analysis/cluster/value-model.ts';
import type { RowValue } from '../../../../analysis/requests/row/row-value.ts';
import { bareWord, NO_ROW, quoteWord } from '../../../../text/word.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, rectAround, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { drawChevron, drawRecordMark, pageOutline, recordTipPx, redoPen } from '../marks.ts';

/** A log shows at most this many of the row's values. */
export const MAX_WORDS = 3;
const MIN_FONT_PX = 12;
const WEIGHT = 650;
const RECORD_LINE_PX = 19;

/** A record without a value deletes the row. */
export const recordText = (value: RowValue): string => bareWord(value ?? 'delete');

/** Quotes set a value apart from the picture's own words. They go before a letter does. */
const valueWordings = (value: string): Wordings => [quoteWord(value), bareWord(value)];

export const pageWordings = (value: RowValue): Wordings =>
  value === null ? [NO_ROW, 'none'] : valueWordings(value);

export const recordWordings = (value: RowValue): Wordings =>
  value === null ? [recordText(value)] : valueWordings(value);

/** Returns the width of a record that holds `value` in type of this size. */
export const recordWidth = (pen: Pen, value: RowValue, sizePx: number): number =>
  Math.ceil(pen.widthOf(recordWordings(value)[0] ?? '', font(sizePx, WEIGHT))) + 16;

/** Centers text in a box. Text that is too long gets smaller type, a shorter wording, or is cut. */
export function drawWord(pen: Pen, name: string, wordings: Wordings, box: Rect, fill: string) {
  if (box.h < MIN_FONT_PX) return;
  const maxWidth = box.w - 2;
  const text = pen.pickFittingText(wordings, font(MIN_FONT_PX, WEIGHT), maxWidth);
  const fits = (px: number) =>
    px + 4 <= box.h && pen.widthOf(text, font(px, WEIGHT)) < maxWidth - 3;
  const face = font([16, 14, 13].find(fits) ?? MIN_FONT_PX, WEIGHT);
  const { x, y } = center(box);
  pen.label(`${name}-value`, text, x, y, { face, fill, align: 'center', maxWidth });
}

/** A read has `applied` the record to a copy of its page, or the page on disk has `absorbed` it. */
export type ValueMark = RecordMark | 'applied' | 'absorbed';

/** The color of the value in each mark. The other marks stand for a record that the node lacks. */
const INKS: Partial<
  Record<ValueMark, 'text' | 'onRedo' | 'onAck' | `${'ack' | 'redo' | 'page'}Text`>
> = {
  applied: 'pageText',
  earlier: 'ackText',
  queued: 'redoText',
  pending: 'onRedo',
  durable: 'onAck',
  'beyond gap': 'redoText',
  annulled: 'text',
};

/**
 * Returns the part of a record that holds its text. Values stand side by side in a log, so a short
 * one must not get larger type than the others.
 */
export function recordLine(box: Rect): Rect {
  const [tip, h] = [recordTipPx(box), Math.min(box.h, RECORD_LINE_PX)];
  return rect(box.x + tip - 1, center(box).y - h / 2, box.w - 1.5 * tip + 2, h);
}

/** Draws a record with its value. As in `drawRecordMark`, `at` gives its center and its size. */
export function drawValueRecord(
  pen: Pen,
  name: string,
  mark: ValueMark,
  value: RowValue,
  at: Rect,
): void {
  const { colors } = pen;
  const box = rectAround(at, at.w, at.h);
  if (mark === 'earlier')
    drawChevron(pen, name, box, { fill: colors.ackTint, stroke: colors.card });
  else if (mark === 'collected' || mark === 'absorbed') {
    drawChevron(pen, name, box, { fill: colors.card, stroke: colors.record, dash: [3, 3] });
    const wordings = ['cleaned up', 'in page'].slice(mark === 'collected' ? 0 : 1);
    if (box.h >= MIN_FONT_PX)
      pen.label(`${name}-gone`, wordings, at.x, at.y, { align: 'center', fitWidth: at.w - 6 });
  } else drawRecordMark(pen, name, mark, at);
  if (mark === 'missing')
    drawChevron(pen, `${name}-gap`, box, { stroke: colors.failText, dash: [4, 3] }, 'mark');
  const ink = INKS[mark];
  if (ink) drawWord(pen, name, recordWordings(value), recordLine(box), colors[ink]);
}

/** A lower page has no second line for the word “old”. */
const MIN_OLD_PAGE_PX = 28;
const MIN_KEYED_OLD_PAGE_PX = 48;

/** Draws the lines that stand for the page's other rows. The row's key and “old” replace them. */
function drawOtherRows(
  pen: Pen,
  name: string,
  box: Rect,
  row: Rect,
  stroke: string,
  { isOld, rowId = '' }: { readonly isOld: boolean; readonly rowId?: string },
) {
  const [above, below] = [(box.y + row.y) / 2 + 0.5, (bottom(box) + bottom(row)) / 2 - 1];
  const face = font(MIN_FONT_PX, 650);
  const id = row.y - box.y < MIN_FONT_PX ? '' : pen.fit([rowId], face, box.w - 12);
  pen.label(`${name}-key`, id, box.x + 5, above + 0.5, { face, fill: pen.colors.pageText });
  const ys = row.y - box.y < 6 ? [] : [id ? [] : above, isOld ? [] : below].flat();
  const points = ys.flatMap((y) => [box.x + 7, y, right(box) - 16, y]);
  pen.lines(`${name}-rows`, 'detail', points, { stroke, alpha: 0.4 });
  const style = { face: font(MIN_FONT_PX, 600), fill: pen.colors.text, align: 'center' } as const;
  if (!isOld) return;
  const band = rect(box.x + 1, bottom(row), box.w - 2, bottom(box) - bottom(row) - 1);
  pen.rect(`${name}-old`, 'state', band, 0, { fill: stroke, alpha: 0.18 });
  pen.label('old', 'old', center(box).x, below + 0.5, style);
}

/** Draws a page with the followed row in its middle, or only its dashed outline if it is absent. */
export function drawValuePage(
  pen: Pen,
  name: string,
  page: PageValue | DiskValue | null,
  box: Rect,
  stroke: string,
): void {
  const { x, y, w, h } = box;
  const style = page ? { fill: pen.colors.card } : { dash: [3, 3] };
  pen.polygon(name, 'chip', pageOutline(box), { ...style, stroke, width: 1.5 });
  if (!page) return;
  const { value, isChanged, isDurable } = page;
  const { redo, onRedo, muted } = redoPen(pen, isDurable).colors;
  // With many rows, a low page shows the row's key rather than its age.
  const hasKey = 'rowId' in page;
  const isOld =
    'isOld' in page && page.isOld && h >= (hasKey ? MIN_KEYED_OLD_PAGE_PX : MIN_OLD_PAGE_PX);
  const footPx = isOld ? 14 : 1;
  const rowPx = Math.min(h - footPx - 1, clamp(Math.round(h * 0.45), 16, 26));
  const headPx = Math.max((h - rowPx) / 2, hasKey && h >= MIN_OLD_PAGE_PX ? 14 : 0);
  const row = rect(x + 2, y + Math.min(headPx, h - rowPx - footPx), w - 4, rowPx);
  drawOtherRows(pen, name, box, row, stroke, { ...page, isOld });
  if (isChanged) pen.rect(`${name}-row`, 'mark', row, 3, { fill: redo });
  drawWord(pen, name, pageWordings(value), row, isChanged ? onRedo : muted);
}

/** Draws a page in a storage node's memory. It is blue, because green would call a half-built page current. */
export function drawBuiltPage(pen: Pen, name: string, value: RowValue, box: Rect, tags: Wordings) {
  const { pageTint, pageStroke, pageText } = pen.colors;
  const style = { fill: pageTint, stroke: pageStroke, width: 1.75 };
  pen.polygon(name, 'chip', pageOutline(box), style);
  const face = font(MIN_FONT_PX, 600);
  const tag = box.h < MIN_OLD_PAGE_PX ? '' : pen.fit(tags, face, box.w - 2);
  drawWord(pen, name, pageWordings(value), { ...box, h: box.h - (tag ? 13 : 0) }, pageText);
  pen.text(`${name}-tag`, tag, center(box).x, bottom(box) - 4, {
    face,
    fill: pageText,
    align: 'center',
  });
}
