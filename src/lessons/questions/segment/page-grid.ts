import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { drawPageOutline } from '../../../graphics/scene/lesson-diagrams/page-outline.ts';
import { pageOutlineStroke } from '../../../graphics/scene/lesson-diagrams/page-rows.ts';
import { centeredRect } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import type { PageDescription } from './page-lines.ts';

/** Returns the key of a page's bounding box in a picture's `boxes`. */
export const pageBoxKey = (no: PageNo): string => `page ${no}`;

/** Lays out pages in a grid, choosing the number of columns that makes them largest. */
export function layoutPageGrid(
  pages: readonly PageNo[],
  { x, y, w, h }: Rect,
): Readonly<Record<string, Rect>> {
  const columns = Math.max(1, Math.ceil(Math.sqrt((pages.length * w) / h)));
  const cell = { w: w / columns, h: h / Math.max(1, Math.ceil(pages.length / columns)) };
  const pageWidth = Math.min(cell.w * 0.8, cell.h * 0.92);
  const boxes = pages.map((no, i) => {
    const center = {
      x: x + ((i % columns) + 0.5) * cell.w,
      y: y + (Math.floor(i / columns) + 0.5) * cell.h,
    };
    return [pageBoxKey(no), centeredRect(center, pageWidth, cell.h * 0.86)] as const;
  });
  return Object.fromEntries(boxes);
}

/** The height reserved for the page number, above the first row. */
const HEADER_PX = 22;
/** A page narrower than this has no room for its number beside the folded corner. */
const MIN_NUMBERED_WIDTH_PX = 34;
/** The maximum number of rows in a leaf page. */
export const ROWS_PER_PAGE = 8;

/**
 * Draws each page as a thumbnail with its number and one line per row. Rows with newer redo records
 * in the log are highlighted.
 */
export function drawPageGrid(
  pen: Pen,
  pages: readonly PageDescription[],
  boxes: Readonly<Record<string, Rect>>,
): void {
  const { colors } = pen;
  for (const { no, lines, state, changes } of pages) {
    const name = pageBoxKey(no);
    const box = boxes[name];
    if (!box) continue;
    const { x, y, w, h } = box;
    const hasNumber = w >= MIN_NUMBERED_WIDTH_PX;
    const headerHeight = hasNumber ? HEADER_PX : h * 0.3;
    const pitch = (h - headerHeight - 4) / ROWS_PER_PAGE;
    const row = (index: number): readonly number[] => {
      const rowY = y + headerHeight + (index + 0.5) * pitch;
      return [x + w * 0.12, rowY, x + w * 0.88, rowY];
    };
    const newer = new Set(changes.flatMap(({ line }) => line ?? []));
    const older = lines.flatMap((_, index) => (newer.has(index) ? [] : row(index)));
    const width = Math.max(2, pitch * 0.6);
    pen.withOwner(name, lines.length > 0 ? 1 : 0.45, () => {
      drawPageOutline(pen, box, pageOutlineStroke(pen, state, 0.5));
      const fill = state === 'stored' ? colors.muted : colors.pageText;
      const face = createCanvasFont('ui', 13, 600);
      if (hasNumber) pen.text('number', String(no), x + w * 0.12, y + 16, { face, fill });
      const thinWidth = Math.min(2, pitch * 0.4);
      pen.lines('older', 'detail', older, { stroke: colors.line, width: thinWidth });
      pen.lines('newer', 'mark', [...newer].flatMap(row), { stroke: colors.redo, width });
    });
  }
}
