/** Draws a page beside its redo records. */
import type { Rect, Scene } from '../drawing/display-list.ts';
import { center, rect, right } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import type { Viewport } from '../drawing/picture.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { drawPageWithRows } from '../lesson-diagrams/page-rows.ts';
import { baselineIn } from '../six-logs/layout.ts';
import { drawRecord } from '../six-logs/log-row.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { sceneColors } from '../theme/scene-colors.ts';

interface PageRow {
  readonly key: string;
  readonly item: string;
}

export interface RowChange extends PageRow {
  readonly lsn: Lsn;
}

interface PageFigure {
  readonly oldRows: readonly PageRow[];
  /** The rows after the changes up to `pageLsn`. */
  readonly rows: readonly PageRow[];
  readonly pageLsn: Lsn;
  readonly changes: readonly RowChange[];
  readonly readPoint: Lsn;
  /** True to draw the read point between the records, which is part of the solution. */
  readonly marksReadPoint: boolean;
}

function drawChanges(pen: Pen, figure: PageFigure, box: Rect): void {
  const { changes, pageLsn, readPoint, marksReadPoint } = figure;
  const { colors } = pen;
  const [size, pad] = box.w > 320 ? [18, 24] : [12, 8];
  const [mono, strong] = [createCanvasFont('mono', size, 500), createCanvasFont('ui', size, 650)];
  const rowPx = box.h / (changes.length + 2);
  const rowAt = (i: number): Rect => rect(box.x, box.y + i * rowPx, box.w, rowPx);
  const x = box.x + pad;
  pen.rect('band', 'band', box, 10, { fill: colors.band });
  const title = { face: strong, fill: colors.muted };
  pen.text('title', 'Redo records, by LSN', x, baselineIn(rowAt(0.1), strong), title);
  changes.forEach(({ lsn, key, item }, i) => {
    const row = rowAt(i + 1);
    const isSkipped = marksReadPoint && lsn > readPoint;
    if (lsn <= pageLsn) pen.rect(`applied-${lsn}`, 'light', row, 0, { fill: colors.redo }, 0.16);
    const mark = rect(x, center(row).y - size * 0.65, size * 0.65, size * 1.3);
    drawRecord(pen, `record-${lsn}`, mark, isSkipped ? 'beyond gap' : 'stored');
    const style = { face: mono, fill: isSkipped ? colors.muted : colors.text };
    const text = `${lsn}: row ${key} = ${item}`;
    pen.text(`change-${lsn}`, text, right(mark) + pad * 0.6, baselineIn(row, mono), style);
  });
  const footer = rowAt(changes.length + 1);
  const label = { face: strong, fill: colors.pageText };
  const labelPx = pen.text(
    'read-point',
    `read point: ${readPoint}`,
    x,
    baselineIn(footer, strong),
    label,
  );
  if (!marksReadPoint) return;
  const { y } = rowAt(1 + changes.filter(({ lsn }) => lsn <= readPoint).length);
  const [edge, labelY] = [right(box) - 1, center(footer).y];
  const line = [box.x, y, edge, y, edge, labelY, x + labelPx + pad, labelY];
  pen.poly('read-point-line', 'mark', line, { stroke: colors.pageStroke, width: 2 });
}

export function pageScene(
  figure: PageFigure,
  { widthPx, heightPx, theme, measure }: Viewport,
): Scene {
  const { rows, oldRows, pageLsn, changes } = figure;
  const pen = new Pen(sceneColors(theme), measure);
  const [w, h] = [Math.min(860, widthPx - 16), Math.min(400, heightPx - 16)];
  const page = rect((widthPx - w) / 2, (heightPx - h) / 2, w * 0.39, h);
  const gap = w > 600 ? 64 : 4;
  const isOld = changes.every(({ lsn }) => lsn > pageLsn);
  const lines = rows.map(({ key, item }, i) => {
    const old = oldRows[i]?.item ?? null;
    const isNew = old !== item;
    return { key, text: item, isNew, oldText: isNew ? old : null, isDeleted: false };
  });
  const title = `${isOld ? 'Old' : 'New'} page${w > 700 ? `, LSN ${pageLsn}` : ''}`;
  drawPageWithRows(pen, page, { title, lines, state: isOld ? 'stored' : 'materialized' });
  const log = rect(right(page) + gap, page.y, w - page.w - gap, h);
  pen.withOwner('log', 1, () => drawChanges(pen, figure, log));
  const size = { width: widthPx, height: heightPx, background: pen.colors.stage };
  return { ...size, ground: [], actors: pen.items, front: [] };
}
