import { interpolateNumber } from 'd3-interpolate';
import type { PageRebuildView } from '../../../sim/aurora/view/view.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, insetRect, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Micros, RebuildRow } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { type RebuildAnimation, rebuildAnimationAt } from './rebuild-animation.ts';
import { layoutPageRebuild, type RebuildLayout } from './rebuild-layout.ts';

const FOLD_PX = 13;

type PendingRecord = PageRebuildView['left'][number];

/**
 * Draws a page with a folded corner. The outline is dashed until the reconstruction is complete.
 */
function drawPageOutline(pen: Pen, { x, y, w, h }: Rect, animation: RebuildAnimation): void {
  const { colors } = pen;
  const fold = [x + w - FOLD_PX, y];
  const outline = [x, y, ...fold, x + w, y + FOLD_PX, x + w, y + h, x, y + h];
  pen.poly(
    'sheet',
    'drama',
    outline,
    {
      fill: animation.isComplete ? colors.chipFocus : colors.node,
      stroke: colors.pageStroke,
      width: animation.isComplete ? 2 : 1.25,
      ...(animation.isComplete ? {} : { dash: [4, 3] }),
    },
    true,
  );
  pen.poly('fold', 'drama', [...fold, x + w - FOLD_PX, y + FOLD_PX, x + w, y + FOLD_PX], {
    stroke: colors.pageStroke,
    width: 1.25,
  });
}

const rowText = ({ key, values }: RebuildRow): string =>
  [key, ...values.filter((value) => value !== key)].map((v) => (v === null ? '·' : v)).join('  ');

const modifiesRow = (record: PendingRecord | undefined, { key }: RebuildRow): boolean =>
  record?.rowKey === key;

/** Returns up to `maxRows` rows, including the row that the last applied record modified. */
function visibleRows(
  rebuild: PageRebuildView,
  maxRows: number,
  applied: PendingRecord | undefined,
): readonly RebuildRow[] {
  const { rows } = rebuild;
  const touched = rows.findIndex((row) => modifiesRow(applied, row));
  const start = touched < maxRows ? 0 : touched - maxRows + 1;
  return rows.slice(start, start + maxRows);
}

function drawRows(pen: Pen, rebuild: PageRebuildView, box: Rect, pitch: number): void {
  const { colors } = pen;
  const applied = rebuild.done.at(-1);
  const rows = visibleRows(rebuild, Math.max(0, Math.floor(box.h / pitch)), applied);
  rows.forEach((row, k) => {
    const y = box.y + k * pitch;
    const touched = modifiesRow(applied, row);
    if (touched) {
      const bar = rect(box.x - 5, y + 0.5, box.w + 10, pitch - 1);
      pen.rect(`row-lit-${k}`, 'drama', bar, 2, { fill: colors.redo }, 0.18);
      pen.lines(`row-mark-${k}`, 'drama', [bar.x, y + 2, bar.x, y + pitch - 2], {
        stroke: colors.redoStroke,
        width: 2,
      });
    }
    const color = row.deleted ? colors.faint : colors.muted;
    pen.text(`row-${k}`, rowText(row), box.x, y + pitch / 2 + 4, {
      face: 'figure',
      fill: touched ? colors.text : color,
      maxWidth: box.w,
    });
  });
}

/**
 * Draws one tick per redo record along the bottom of the page: solid if the record has been
 * applied, dashed if not.
 */
function drawProgress(pen: Pen, rebuild: PageRebuildView, x: number, y: number, w: number): void {
  const { colors } = pen;
  const total = rebuild.done.length + rebuild.left.length;
  if (total === 0) return;
  const pitch = Math.min(10, w / total);
  const done: number[] = [];
  const left: number[] = [];
  for (let k = 0; k < total; k++) {
    const at = Math.round(x + k * pitch) + 0.5;
    (k < rebuild.done.length ? done : left).push(at, y, at, y - 7);
  }
  pen.lines('applied', 'drama', done, { stroke: colors.redoStroke, width: 2 });
  pen.lines('to-apply', 'drama', left, { stroke: colors.ghost, width: 1, dash: [1, 2] });
}

/**
 * The row spacing (`pitch`) for pages that are at least `from` pixels tall. Shorter pages use
 * tighter spacing so that three rows still fit.
 */
const ROW_PITCHES = [
  { from: 110, pitch: 17 },
  { from: 84, pitch: 14 },
] as const;

function drawPage(
  pen: Pen,
  rebuild: PageRebuildView,
  box: Rect,
  animation: RebuildAnimation,
): void {
  const { colors } = pen;
  drawPageOutline(pen, box, animation);
  const inner = insetRect(box, 10, 0);
  const isShort = box.h < 84;
  const headerY = box.y + (isShort ? 16 : 20);
  const lsnLabel = String(animation.slideProgress < 1 ? rebuild.baseLsn : rebuild.pageLsn);
  const lsnWidth = pen.text('version', lsnLabel, right(inner) - FOLD_PX + 4, headerY, {
    face: 'reading',
    fill: colors.pageText,
    align: 'right',
  });
  const maxWidth = inner.w - FOLD_PX - lsnWidth;
  const name = pen.pickFittingText(
    [`page ${rebuild.page}`, `p. ${rebuild.page}`],
    'name',
    maxWidth,
  );
  pen.text('page', name, inner.x, headerY, { face: 'name', fill: colors.text, maxWidth });
  const top = headerY + (isShort ? 4 : 9);
  const footerY = bottom(box) - (isShort ? 5 : 9);
  drawRows(
    pen,
    rebuild,
    rect(inner.x, top, inner.w, footerY - 8 - top),
    ROW_PITCHES.find(({ from }) => box.h >= from)?.pitch ?? 12,
  );
  drawProgress(pen, rebuild, inner.x, footerY, inner.w);
}

/**
 * Draws a redo record that is queued or moving onto the page. Its description is omitted if it does
 * not fit in full.
 */
function drawRecord(
  pen: Pen,
  record: PendingRecord,
  at: Point,
  maxWidth: number,
  opacity: number,
): void {
  const { colors } = pen;
  const { x, y } = at;
  pen.withOwner(`${pen.owner}.${record.lsn}`, opacity, () => {
    pen.rect('record', 'drama', rect(x, y - 9, 9, 9), 1.5, {
      fill: colors.redo,
      stroke: colors.redoStroke,
      width: 1,
    });
    if (maxWidth <= 0) return;
    const lsnWidth = pen.text('lsn', String(record.lsn), x + 16, y, {
      face: 'figure',
      fill: colors.redoText,
      maxWidth: maxWidth - 16,
    });
    if (pen.measure(record.what, canvasFonts.dense.font) > maxWidth - 26 - lsnWidth) return;
    pen.text('what', record.what, x + 26 + lsnWidth, y, { face: 'dense', fill: colors.muted });
  });
}

/** Draws the final status of the page and the read point that it was reconstructed for. */
function drawOutcome(pen: Pen, rebuild: PageRebuildView, box: Rect): void {
  const { colors } = pen;
  const status = pen.pickFittingText(
    rebuild.hit ? ['already current', 'current'] : ['reconstructed', 'ready'],
    'title',
    box.w,
  );
  const y = box.y + Math.min(26, box.h / 2);
  pen.text('done', status, box.x, y, { face: 'title', fill: colors.pageText, maxWidth: box.w });
  const readPointLabel = pen.pickFittingText(
    [`as of LSN ${rebuild.readPoint}`, `LSN ${rebuild.readPoint}`],
    'figure',
    box.w,
  );
  pen.text('at', readPointLabel, box.x, y + 18, {
    face: 'figure',
    fill: colors.muted,
    maxWidth: box.w,
  });
}

function drawPendingRecords(
  pen: Pen,
  rebuild: PageRebuildView,
  rebuildLayout: RebuildLayout,
  animation: RebuildAnimation,
): void {
  const { colors } = pen;
  const { stack: box, recordEndX } = rebuildLayout;
  const pitch = box.h < 84 ? 16 : 20;
  const capacity = Math.max(1, Math.floor((box.h - 2) / pitch));
  const overflow = rebuild.left.length - capacity;
  const shown = rebuild.left.slice(0, overflow > 0 ? capacity - 1 : capacity);
  const { applyProgress } = animation;
  // The queued records move up only after the departing record has cleared their text.
  const rise = Math.max(0, (applyProgress - 0.8) / 0.2);
  shown.forEach((record, k) => {
    const y = box.y + 14 + (k - (k > 0 ? rise : 0)) * pitch;
    if (k > 0 || applyProgress === 0) {
      drawRecord(pen, record, { x: box.x, y }, box.w, 1);
      return;
    }
    // The first record moves from the queue onto the page.
    const x = interpolateNumber(box.x, recordEndX)(applyProgress);
    pen.glow(`glow-${record.lsn}`, x + 4.5, y - 4.5, 22, colors.redo, 0.8);
    drawRecord(pen, record, { x, y }, applyProgress < 0.25 ? box.w : 0, 1);
  });
  if (overflow > 0) {
    pen.text('more', `+${overflow + 1} more`, box.x + 16, box.y + 14 + (capacity - 1) * pitch, {
      face: 'dense',
      fill: colors.faint,
      maxWidth: box.w - 16,
    });
  }
  if (rebuild.left.length === 0 && rebuild.phase === 'applying') drawOutcome(pen, rebuild, box);
}

/**
 * Draws a storage node reconstructing a page from redo. The base version slides out of the node,
 * and records are applied in LSN order, updating the page's LSN and rows. Returns the area covered,
 * or null if the node is not in the layout.
 */
export function drawPageRebuild(
  pen: Pen,
  rebuild: PageRebuildView,
  layout: ClusterLayout,
  shownUs: Micros,
  followed: boolean,
): Rect | null {
  const rebuildLayout = layoutPageRebuild(layout, rebuild, followed);
  if (!rebuildLayout) return null;
  const animation = rebuildAnimationAt(rebuild, shownUs);
  pen.withOwner(`rebuild ${rebuild.segment} ${rebuild.page}`, 1, () => {
    pen.rect('ground', 'drama', rebuildLayout.area, 8, { fill: pen.colors.band }, 0.94);
    drawHalo(pen, rebuildLayout.page, followed);
    if (followed) drawReadRoute(pen, rebuildLayout);
    const { page, slidePx } = rebuildLayout;
    const y = page.y + Math.round((1 - animation.slideProgress) * slidePx);
    pen.withOwner(pen.owner, 0.35 + 0.65 * animation.slideProgress, () => {
      drawPage(pen, rebuild, { ...page, y }, animation);
    });
    drawPendingRecords(pen, rebuild, rebuildLayout, animation);
  });
  return rebuildLayout.area;
}

/** Draws a glow behind the page while the user is following the read. */
function drawHalo(pen: Pen, page: Rect, followed: boolean): void {
  if (!followed) return;
  const { x, y } = center(page);
  const opacity = pen.colors.dark ? 0.42 : 0.22;
  pen.glow('halo', x, y, Math.min(page.w, page.h * 1.2), pen.colors.page, opacity);
}

/** Highlights the route from the reading instance through the page to the storage node. */
function drawReadRoute(pen: Pen, { fromInstance, toHost }: RebuildLayout): void {
  const stroke = { stroke: pen.colors.pageStroke, width: 2 };
  pen.poly('way-above', 'edge', fromInstance.samples, stroke);
  pen.poly('way-below', 'edge', toHost.samples, stroke);
}
