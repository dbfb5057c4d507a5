/** Draws which database each page of a segment belongs to. The first one's are hollow, the others' solid. */
import type { DatabasePage } from '../../../../analysis/cluster-model/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawPageIcon, font, PAGE_ASPECT } from '../marks.ts';

const MAX_PAGE_PX = 18;
/** Pages have the same size in every segment that has at most this many. */
const PAGE_SLOTS = 4;

const styleOf = ({ colors }: Pen, database: number) => ({
  stroke: colors.pageStroke,
  isSolid: database > 0,
});

export function drawSegmentPages(
  pen: Pen,
  segmentId: string,
  pages: readonly DatabasePage[],
  area: Rect,
): void {
  const pitch = area.w / Math.max(PAGE_SLOTS, pages.length);
  const h = Math.min(MAX_PAGE_PX, area.h - 3, (pitch - 3) / PAGE_ASPECT);
  pages.forEach(({ page, database, isChanged }, k) => {
    const name = `page-${page}-of-${segmentId}`;
    const at = { x: area.x + (k + 0.5) * pitch, y: center(area).y };
    const frame = rect(at.x - pitch / 2, at.y - h / 2 - 3, pitch, h + 6);
    const { card: fill, text: stroke } = pen.colors;
    if (isChanged) pen.rect(`${name}-changed`, 'chip', frame, 3, { fill, stroke, width: 2 });
    drawPageIcon(pen, name, at, h, styleOf(pen, database));
  });
}

/** Names the databases above the right end of the rows. */
export function drawDatabaseKey(
  pen: Pen,
  databases: readonly string[],
  { bands, isNarrow }: ClusterLayout,
): void {
  const face = font(isNarrow ? 12 : 14, 600);
  const y = bands.y - 8;
  let x = right(bands) - (isNarrow ? 4 : 66);
  for (const [k, name] of [...databases.entries()].reverse()) {
    x -= pen.text(`database-${k}`, name, x, y, { face, fill: pen.colors.text, align: 'right' });
    drawPageIcon(pen, `key-${k}`, { x: x - 10, y: y - 5 }, 15, styleOf(pen, k));
    x -= isNarrow ? 24 : 32;
  }
}
