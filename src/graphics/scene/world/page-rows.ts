import type { Rect, Stroke } from '../drawing/display.ts';
import { right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { sized } from '../theme/fonts.ts';
import { drawPageOutline, earOf } from './sheet.ts';

/** One row of a page. */
export interface PageLine {
  readonly key: string;
  readonly text: string;
  /** What stood there on the old page. */
  readonly was: string | null;
  /** A change wrote it. */
  readonly isNew: boolean;
  readonly isDeleted: boolean;
}

export interface PageDisplay {
  readonly title: string;
  readonly lines: readonly PageLine[];
  /** As it lies on the disk, or made for somebody who asked. */
  readonly is: 'stored' | 'asked' | 'made';
}

/** Blue once somebody asks for it, and whole once it is made. */
export function outlineOf({ colors }: Pen, is: PageDisplay['is'], k: number): Stroke {
  if (is === 'stored') return { stroke: colors.lineStrong, width: 1.5 };
  const dash = is === 'asked' ? { dash: [7, 5] } : {};
  return { stroke: colors.pageStroke, width: Math.max(2, 2.75 * k), ...dash };
}

/** Letters get no smaller. */
const MIN_ROW_HEIGHT_PX = 14;
const MAX_ROWS = 8;

const headOf = (box: Rect): number => Math.max(earOf(box), box.h * 0.165);

/** So many rows can be read there. */
export const linesIn = (box: Rect): number =>
  Math.min(MAX_ROWS, Math.floor((box.h * 0.96 - headOf(box)) / MIN_ROW_HEIGHT_PX));

/** Where the rows of a page are. */
export function lineRects(box: Rect, count: number): readonly Rect[] {
  const { x, y, w, h } = box;
  const head = headOf(box);
  const pitch = Math.min(h * 0.132, (h * 0.96 - head) / Math.max(1, count));
  return Array.from({ length: count }, (_, i) => ({ x, y: y + head + i * pitch, w, h: pitch }));
}

/** The part of a row that a change fills: half its height. */
export const halfOf = ({ h }: Rect): number => h * 0.38;

/** A page with its rows. */
export function drawPage(pen: Pen, box: Rect, { title, lines, is }: PageDisplay): void {
  const { colors } = pen;
  const k = box.w / 380;
  drawPageOutline(pen, box, outlineOf(pen, is, k));
  const pad = Math.max(14, 24 * k);
  const size = Math.max(15, Math.round(18 * k));
  pen.text('title', title, box.x + pad, box.y + box.h * 0.06 + size, {
    face: sized('ui', size, 650),
    fill: is === 'stored' ? colors.muted : colors.pageText,
    maxWidth: box.w * 0.84 - pad,
  });
  const places = lineRects(box, lines.length);
  const maxFontPx = Math.min(21 * (box.h / 340), 0.072 * box.w, (places[0]?.h ?? 0) * 0.6);
  const letters = Math.max(13, Math.round(maxFontPx));
  const keys = lines.map(({ key }) => pen.measure(key, sized('mono', letters, 600).font));
  const widest = Math.max(0, ...keys);
  const keyWidth = widest && Math.min(widest, box.w * 0.5) + letters * 0.7;
  lines.forEach((line, i) => {
    const place = places[i];
    if (place)
      pen.for(`line-${i}`, 1, () => drawLine(pen, place, line, { pad, letters, keyWidth }));
  });
}

interface Columns {
  readonly pad: number;
  readonly letters: number;
  readonly keyWidth: number;
}

function drawLine(pen: Pen, place: Rect, line: PageLine, columns: Columns): void {
  const { colors } = pen;
  const { key, text, was, isNew, isDeleted } = line;
  const { pad, letters, keyWidth } = columns;
  const y = place.y + place.h / 2;
  const base = y + letters * 0.35;
  if (isNew) {
    const half = halfOf(place);
    const lit = { x: place.x + 1.5, y: y - half, w: place.w - 3, h: 2 * half };
    pen.rect('new', 'light', lit, 0, { fill: colors.redo }, 0.34);
  }
  const fill = isNew ? colors.redoText : colors.muted;
  const x = place.x + pad;
  const face = (weight: number) => sized('mono', letters, weight);
  pen.text('key', key, x, base, { face: face(isNew ? 600 : 450), fill, maxWidth: keyWidth });
  const at = x + keyWidth;
  const maxWidth = right(place) - pad - at;
  const wide = pen.text('text', text, at, base, { face: face(isNew ? 700 : 450), fill, maxWidth });
  if (isDeleted) drawStruck(pen, 'gone', [x, at + wide], y);
  if (was === null) return;
  const old = sized('mono', Math.max(13, Math.round(letters * 0.82)), 450);
  const width = pen.measure(was, old.font);
  if (width + wide + letters > maxWidth) return;
  const end = right(place) - pad;
  pen.text('was', was, end, base, { face: old, fill: colors.muted, align: 'right' });
  drawStruck(pen, 'struck', [end - width, end], y);
}

const drawStruck = (
  pen: Pen,
  name: string,
  [from, to]: readonly [number, number],
  y: number,
): void => pen.lines(name, 'detail', [from, y, to, y], { stroke: pen.colors.muted, width: 1.25 });
