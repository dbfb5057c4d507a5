import type { Rect, StrokeStyle } from '../drawing/display-list.ts';
import { right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { drawPageOutline, pageFoldSize } from './page-outline.ts';

export interface PageRowDisplay {
  readonly key: string;
  readonly text: string;
  /**
   * The row's text in the old version of the page, shown struck through. Null if there is none to
   * show.
   */
  readonly oldText: string | null;
  /** True if a redo record wrote the row. */
  readonly isNew: boolean;
  readonly isDeleted: boolean;
}

export interface PageDisplay {
  readonly title: string;
  readonly lines: readonly PageRowDisplay[];
  /**
   * `stored` is the version on disk, `requested` is a page that a reader is waiting for, and
   * `materialized` is a reconstructed page.
   */
  readonly state: 'stored' | 'requested' | 'materialized';
}

/**
 * Returns a page's outline style: gray if stored, dashed blue once requested, and solid blue once
 * reconstructed.
 */
export function pageOutlineStroke(
  { colors }: Pen,
  state: PageDisplay['state'],
  scale: number,
): StrokeStyle {
  if (state === 'stored') return { stroke: colors.lineStrong, width: 1.5 };
  const dash = state === 'requested' ? { dash: [7, 5] } : {};
  return { stroke: colors.pageStroke, width: Math.max(2, 2.75 * scale), ...dash };
}

/** Rows cannot be shorter, because their font has a minimum size. */
const MIN_ROW_HEIGHT_PX = 14;
const MAX_ROWS = 8;

const headerHeight = (box: Rect): number => Math.max(pageFoldSize(box), box.h * 0.165);

/** Returns the number of rows that fit legibly on a page of this size. */
export const maxVisibleRows = (box: Rect): number =>
  Math.min(MAX_ROWS, Math.floor((box.h * 0.96 - headerHeight(box)) / MIN_ROW_HEIGHT_PX));

/** Returns the bounds of each row of a page. */
export function pageRowRects(box: Rect, count: number): readonly Rect[] {
  const { x, y, w, h } = box;
  const head = headerHeight(box);
  const pitch = Math.min(h * 0.132, (h * 0.96 - head) / Math.max(1, count));
  return Array.from({ length: count }, (_, i) => ({ x, y: y + head + i * pitch, w, h: pitch }));
}

/** Returns half the height of the highlight on a changed row. */
export const rowHighlightHalfHeight = ({ h }: Rect): number => h * 0.38;

export function drawPageWithRows(pen: Pen, box: Rect, { title, lines, state }: PageDisplay): void {
  const { colors } = pen;
  const scale = box.w / 380;
  drawPageOutline(pen, box, pageOutlineStroke(pen, state, scale));
  const pad = Math.max(14, 24 * scale);
  const size = Math.max(15, Math.round(18 * scale));
  pen.text('title', title, box.x + pad, box.y + box.h * 0.06 + size, {
    face: createCanvasFont('ui', size, 650),
    fill: state === 'stored' ? colors.muted : colors.pageText,
    maxWidth: box.w * 0.84 - pad,
  });
  const rowBoxes = pageRowRects(box, lines.length);
  const maxFontPx = Math.min(21 * (box.h / 340), 0.072 * box.w, (rowBoxes[0]?.h ?? 0) * 0.6);
  const fontPx = Math.max(13, Math.round(maxFontPx));
  const keys = lines.map(({ key }) => pen.measure(key, createCanvasFont('mono', fontPx, 600).font));
  const widest = Math.max(0, ...keys);
  const keyWidth = widest && Math.min(widest, box.w * 0.5) + fontPx * 0.7;
  lines.forEach((line, i) => {
    const rowBox = rowBoxes[i];
    if (rowBox)
      pen.withOwner(`line-${i}`, 1, () => drawRow(pen, rowBox, line, { pad, fontPx, keyWidth }));
  });
}

interface RowMetrics {
  readonly pad: number;
  readonly fontPx: number;
  readonly keyWidth: number;
}

function drawRow(pen: Pen, rowBox: Rect, line: PageRowDisplay, metrics: RowMetrics): void {
  const { colors } = pen;
  const { key, text, oldText, isNew, isDeleted } = line;
  const { pad, fontPx, keyWidth } = metrics;
  const y = rowBox.y + rowBox.h / 2;
  const baseline = y + fontPx * 0.35;
  if (isNew) {
    const half = rowHighlightHalfHeight(rowBox);
    const highlight = { x: rowBox.x + 1.5, y: y - half, w: rowBox.w - 3, h: 2 * half };
    pen.rect('new', 'light', highlight, 0, { fill: colors.redo }, 0.34);
  }
  const fill = isNew ? colors.redoText : colors.muted;
  const x = rowBox.x + pad;
  const face = (weight: number) => createCanvasFont('mono', fontPx, weight);
  pen.text('key', key, x, baseline, { face: face(isNew ? 600 : 450), fill, maxWidth: keyWidth });
  const at = x + keyWidth;
  const maxWidth = right(rowBox) - pad - at;
  const textWidth = pen.text('text', text, at, baseline, {
    face: face(isNew ? 700 : 450),
    fill,
    maxWidth,
  });
  if (isDeleted) drawStrikethrough(pen, 'gone', [x, at + textWidth], y);
  if (oldText === null) return;
  const oldFace = createCanvasFont('mono', Math.max(13, Math.round(fontPx * 0.82)), 450);
  const width = pen.measure(oldText, oldFace.font);
  if (width + textWidth + fontPx > maxWidth) return;
  const end = right(rowBox) - pad;
  pen.text('was', oldText, end, baseline, { face: oldFace, fill: colors.muted, align: 'right' });
  drawStrikethrough(pen, 'struck', [end - width, end], y);
}

const drawStrikethrough = (
  pen: Pen,
  name: string,
  [from, to]: readonly [number, number],
  y: number,
): void => pen.lines(name, 'detail', [from, y, to, y], { stroke: pen.colors.muted, width: 1.25 });
