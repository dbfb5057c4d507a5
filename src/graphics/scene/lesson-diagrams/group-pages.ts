/** Draws the pages of a protection group in the middle of its hexagon. */
import { baselineAt, drawPageIcon, font, type PageStyle } from '../cluster/marks.ts';
import type { Point } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import { type Hexagon, hexagonHolePx } from './segments.ts';

/** An `internal` page is a space map, an undo page or the catalog. A `changed` one is a table's. */
export type PageUse = 'table' | 'changed' | 'internal' | 'free';

const KEY: readonly (readonly [PageUse, string])[] = [
  ['table', 'table page'],
  ['internal', 'internal page'],
  ['free', 'free page'],
];
export const PAGE_KEY_HEIGHT_PX = 28;
/** A smaller hole has space for the pages, but not for the lines above and below them. */
const MIN_LABELED_HOLE_PX = 34;

function pageStyle({ colors }: Pen, use: PageUse): PageStyle {
  if (use === 'free') return { stroke: colors.muted, isAwaited: true };
  if (use === 'internal') return { stroke: colors.record, isSolid: true };
  return { stroke: use === 'changed' ? colors.redo : colors.pageStroke, isSolid: true };
}

export function drawGroupPages(
  pen: Pen,
  hexagon: Hexagon,
  group: number,
  pages: readonly PageUse[],
): void {
  const { x, y } = hexagon;
  const holePx = hexagonHolePx(hexagon);
  const columns = Math.ceil(pages.length / 2);
  const pitch = (1.64 * holePx) / columns;
  const h = pitch * 1.04;
  pages.forEach((use, k) => {
    const at = {
      x: x + ((k % columns) - (columns - 1) / 2) * pitch,
      y: y + (k < columns ? -0.58 : 0.58) * h,
    };
    drawPageIcon(pen, `${use}-page-${k}`, at, h, pageStyle(pen, use));
  });
  if (holePx < MIN_LABELED_HOLE_PX) return;
  const face = font(Math.max(12, Math.round(holePx * 0.26)), 650);
  const offset = 1.08 * h + face.size * 0.75;
  const style = { face, fill: pen.colors.text, align: 'center' } as const;
  pen.text('group-name', `PG ${group}`, x, baselineAt(y - offset, face), style);
  pen.text('size', '10 GB', x, baselineAt(y + offset, face), style);
}

/** Names each kind of page, on one line that is centered on `at`. */
export function drawPageKey(pen: Pen, at: Point): void {
  const face = font(13);
  const widths = KEY.map(([, name]) => pen.measure(name, face.font) + 36);
  let x = at.x - widths.reduce((sum, w) => sum + w) / 2;
  KEY.forEach(([use, name], k) => {
    drawPageIcon(pen, `key-${use}`, { x: x + 14, y: at.y }, 16, pageStyle(pen, use));
    const style = { face, fill: pen.colors.muted };
    pen.text(`key-${use}-name`, name, x + 26, baselineAt(at.y, face), style);
    x += widths[k] ?? 0;
  });
}
