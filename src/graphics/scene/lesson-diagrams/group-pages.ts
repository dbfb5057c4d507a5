/** Draws the pages of a protection group in the middle of its hexagon. */
import { baselineAt, drawPageIcon, font, PAGE_ASPECT, type PageStyle } from '../cluster/marks.ts';
import type { Point } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Hexagon } from './group-hexagon.ts';
import { hexagonHolePx } from './group-hexagon.ts';

/**
 * An `internal` page is a space map, an undo page or the catalog. A `changed` one is a table's. A
 * number is the index of the database that owns the page.
 */
export type PageUse = 'table' | 'changed' | 'internal' | 'free' | number;

/** The part of a page's icon that each database fills, so that they differ in shape. */
const DATABASE_MARKS = [
  null,
  rect(-0.5, 0, 1, 0.5),
  rect(-0.5, -0.5, 0.5, 1),
  rect(-0.25, -0.15, 0.5, 0.4),
];
export const DATABASE_MARK_COUNT = DATABASE_MARKS.length;
export const PAGE_KEY_HEIGHT_PX = 28;
/** A smaller hole has space for the pages, but not for the lines above and below them. */
export const MIN_LABELED_HOLE_PX = 30;

function pageStyle({ colors }: Pen, use: PageUse): PageStyle {
  if (use === 'free') return { stroke: colors.muted, isAwaited: true };
  if (use === 'internal') return { stroke: colors.record, isSolid: true };
  return { stroke: use === 'changed' ? colors.ack : colors.pageStroke, isSolid: true };
}

export function drawPage(pen: Pen, name: string, at: Point, h: number, use: PageUse): void {
  const mark = typeof use === 'number' && DATABASE_MARKS[use % DATABASE_MARK_COUNT];
  const fill = mark === DATABASE_MARKS[2] ? pen.colors.pageStroke : pen.colors.text;
  drawPageIcon(pen, name, at, h, mark ? { stroke: fill } : pageStyle(pen, use));
  if (!mark) return;
  const w = h * PAGE_ASPECT;
  const box = rect(at.x + mark.x * w, at.y + mark.y * h, mark.w * w, mark.h * h);
  pen.rect(`${name}-owner`, 'mark', box, 0, { fill });
}

/** Draws the pages in rows, with a line of text above them and one below. */
export function drawGroupPages(
  pen: Pen,
  { x, y, r }: Hexagon,
  pages: readonly PageUse[],
  [above, below]: readonly [string, string],
  fill = pen.colors.text,
): void {
  const holePx = hexagonHolePx(r);
  const rows = Math.max(2, Math.round(Math.sqrt(pages.length / 3)));
  const columns = Math.ceil(pages.length / rows);
  // The text does not shrink below 12 px, so in a small hole the pages give way to it.
  const heightPx = holePx < MIN_LABELED_HOLE_PX ? holePx : 0.92 * holePx - 9;
  const pitch = Math.min((1.76 * holePx) / columns, heightPx / rows / 1.2);
  const rowPx = pitch * 1.2;
  pages.forEach((use, k) => {
    const at = {
      x: x + ((k % columns) - (columns - 1) / 2) * pitch,
      y: y + (Math.floor(k / columns) - (rows - 1) / 2) * rowPx,
    };
    drawPage(pen, `${use}-page-${k}`, at, pitch, use);
  });
  if (holePx < MIN_LABELED_HOLE_PX) return;
  const face = font(Math.max(12, Math.round(holePx * 0.26)), 650);
  const offset = (rows * rowPx) / 2 + face.size * 0.7;
  const style = { face, fill, align: 'center' } as const;
  pen.text('group-name', above, x, baselineAt(y - offset, face), style);
  pen.text('size', below, x, baselineAt(y + offset, face), style);
}

/** Names each kind of page on one centered line, if the line fits. */
export function drawPageKey(
  pen: Pen,
  widthPx: number,
  y: number,
  key: readonly (readonly [PageUse, string])[],
): void {
  const face = font(13);
  const widths = key.map(([, name]) => pen.measure(name, face.font) + 32);
  let x = (widthPx - widths.reduce((sum, w) => sum + w)) / 2;
  if (x < 0) return;
  key.forEach(([use, name], k) => {
    drawPage(pen, `key-${use}`, { x: x + 12, y }, 16, use);
    pen.text(`key-${use}-name`, name, x + 23, baselineAt(y, face), {
      face,
      fill: pen.colors.muted,
    });
    x += widths[k] ?? 0;
  });
}
