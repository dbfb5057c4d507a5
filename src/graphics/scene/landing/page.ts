import type { PageReadLifecycle } from '../../../analysis/history/page-read-lifecycle.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, overlapArea, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn, RebuildRow } from '../drawing/view-types.ts';
import type { LandingLayout } from './layout.ts';

const FOLD_PX = 20;
/** The height of the strip above the caption in which the picture fades out. */
const FADE_PX = 20;
/** The gap between a page and the card of the node that reconstructs it. */
const GAP_PX = 10;

interface PageMetrics {
  readonly w: number;
  readonly headerHeight: number;
  readonly rowHeight: number;
}

const pageMetrics = ({ narrow }: LandingLayout): PageMetrics =>
  narrow ? { w: 94, headerHeight: 26, rowHeight: 17 } : { w: 150, headerHeight: 30, rowHeight: 23 };

/** Returns the areas that a page should avoid covering. */
function obstacles({ cards, center, r, seats, zones }: LandingLayout): readonly Rect[] {
  const instances = Object.values(seats).flatMap(({ box, clientRow }) => [box, clientRow]);
  const quorum = { x: center.x - r, y: center.y - r, w: 2 * r, h: 2 * r };
  return [...cards, quorum, ...instances, ...zones.map(({ box }) => box)];
}

/**
 * Places a page near the card of the node that reconstructs it, in the position that covers the
 * least of the scene.
 */
export function pageRect(layout: LandingLayout, card: Rect, rows: number): Rect {
  const { w, headerHeight, rowHeight } = pageMetrics(layout);
  const h = headerHeight + Math.max(3, rows) * rowHeight + 8;
  const centeredY = card.y + card.h / 2 - h / 2;
  const maxY = layout.captionY - FADE_PX - h;
  const xCandidates = [
    card.x - w - GAP_PX,
    right(card) + GAP_PX,
    card.x,
    right(card) - w,
    layout.center.x - w / 2,
  ];
  const yCandidates = [
    centeredY,
    card.y,
    bottom(card) - h,
    card.y - h - GAP_PX,
    bottom(card) + GAP_PX,
  ];
  const candidates = xCandidates.flatMap((x) =>
    yCandidates.map((y) => ({
      x: Math.round(clamp(x, 4, layout.widthPx - w - 4)),
      y: Math.round(clamp(y, 56, maxY)),
      w,
      h,
    })),
  );
  const coveredArea = (candidate: Rect): number =>
    obstacles(layout).reduce((sum, obstacle) => sum + overlapArea(candidate, obstacle), 0);
  return candidates.reduce((best, candidate) =>
    coveredArea(candidate) < coveredArea(best) ? candidate : best,
  );
}

/** Returns the bounds of each row of a page. */
export function rowRects(layout: LandingLayout, { x, y, w }: Rect, rows: number): readonly Rect[] {
  const { headerHeight, rowHeight } = pageMetrics(layout);
  return Array.from({ length: rows }, (_, k) => ({
    x: x + 7,
    y: y + headerHeight + k * rowHeight,
    w: w - 14,
    h: rowHeight - 2,
  }));
}

const formatRow = ({ key, values }: RebuildRow): string =>
  [key, ...values.filter((value) => value !== key)].map((value) => value ?? '·').join(' ');

function drawPageFrame(pen: Pen, { page, stages }: PageReadLifecycle, { x, y, w, h }: Rect): void {
  const { colors } = pen;
  const fold = x + w - FOLD_PX;
  const outline = [x, y, fold, y, x + w, y + FOLD_PX, x + w, y + h, x, y + h];
  const stroke = { stroke: colors.pageStroke, width: 2.5 };
  const dash = stages.length > 1 ? {} : { dash: [5, 4] };
  pen.poly('sheet', 'drama', outline, { fill: colors.surface, ...stroke, ...dash }, true);
  pen.poly('fold', 'drama', [fold, y, fold, y + FOLD_PX, x + w, y + FOLD_PX], stroke);
  pen.text('title', `page ${page}`, x + 12, y + 19, { face: 'name', fill: colors.pageText });
}

/** Draws a page and its rows, highlighting the rows that the applied redo records wrote. */
export function drawPage(
  pen: Pen,
  lifecycle: PageReadLifecycle,
  layout: LandingLayout,
  card: Rect,
  selectedLsn: Lsn | null,
): void {
  const { colors } = pen;
  const { rows, lsnByKey } = lifecycle;
  const box = pageRect(layout, card, rows.length);
  drawPageFrame(pen, lifecycle, box);
  const rowBoxes = rowRects(layout, box, rows.length);
  rows.forEach((row, k) => {
    const rowBox = rowBoxes[k];
    if (!rowBox) return;
    const lsn = lsnByKey.get(row.key);
    const isWritten = lsn !== undefined;
    if (isWritten) pen.rect(`row-${k}-lit`, 'drama', rowBox, 3, { fill: colors.redo }, 0.28);
    if (isWritten && lsn === selectedLsn) {
      pen.rect(`row-${k}-asked`, 'drama', rowBox, 3, { stroke: colors.redoStroke, width: 2 });
    }
    pen.text(`row-${k}`, formatRow(row), rowBox.x + 6, rowBox.y + rowBox.h / 2 + 4.5, {
      face: layout.narrow ? 'caption' : 'figure',
      fill: isWritten ? colors.redoText : colors.muted,
      maxWidth: rowBox.w - 10,
    });
  });
}
