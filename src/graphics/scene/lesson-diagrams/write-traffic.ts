/** Draws what each disk receives for one write, on mirrored MySQL and on Aurora. Area stands for bytes. */
import { sum } from 'd3-array';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import { baselineAt, fitText, font, pageOutline } from '../cluster/marks.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { center, clamp, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from './diagram.ts';
import { createLayeredRenderer } from './layered-renderer.ts';
import type { QuestionViewport } from './question-viewport.ts';

export interface DiskWrite {
  readonly kind: 'log' | 'row page' | 'undo page';
  readonly bytes: number;
}

/** What each disk of a system receives. */
export type Traffic = readonly (readonly DiskWrite[])[];

export interface TrafficData {
  readonly word: string;
  readonly pageBytes: number;
  readonly mysql: Traffic;
  readonly aurora: Traffic;
  /** False while the reader predicts what Aurora sends. */
  readonly isRevealed: boolean;
}

interface Panel {
  readonly name: string;
  readonly diskName: string;
  readonly logName: string;
  readonly traffic: Traffic;
  readonly isRevealed: boolean;
  readonly box: Rect;
}

interface Layout {
  readonly panels: readonly Panel[];
  /** The side of the square that stands for a page. */
  readonly pagePx: number;
  readonly pageBytes: number;
  readonly isCompact: boolean;
}

const GAP_PX = 4;
const NOTE_PX = 20;
const NOTE = 'One simulated write. Under load, they differ less.';
/** The heights of a panel's title, of a disk's strip for logs, and of the line below the disks. */
const SIZES = {
  compact: { padPx: 8, titlePx: 32, logPx: 18, footerPx: 26 },
  full: { padPx: 16, titlePx: 112, logPx: 36, footerPx: 52 },
};
const sizesOf = (isCompact: boolean) => (isCompact ? SIZES.compact : SIZES.full);

export const totalBytes = (traffic: Traffic): number => sum(traffic.flat(), ({ bytes }) => bytes);

export const formatTraffic = (traffic: Traffic): string =>
  `${formatNumber(totalBytes(traffic) / 1_024, { maximumFractionDigits: 1 })}\u00a0KB`;

function layoutPanels(
  data: TrafficData,
  { widthPx, top, captionY, narrow }: QuestionViewport,
): Layout {
  const heightPx = captionY - top - 16 - NOTE_PX;
  const w = narrow ? widthPx - 16 : Math.min(760, widthPx / 2 - 32);
  const maxH = narrow ? heightPx / 2 - GAP_PX : heightPx;
  const isCompact = narrow || maxH < 300 || w < 440;
  const { padPx, titlePx, logPx, footerPx } = sizesOf(isCompact);
  const fixedPx = titlePx + logPx + footerPx + 2 * GAP_PX;
  const diskPx = (w - padPx) / data.mysql.length - padPx;
  const pagePx = Math.max(4, Math.min(diskPx - 3 * GAP_PX, maxH - fixedPx) / 2);
  const h = fixedPx + 2 * pagePx;
  const middleY = top + 4 + heightPx / 2;
  const boxAt = (k: number): Rect =>
    narrow
      ? rect(8, middleY - h - GAP_PX + k * (h + 2 * GAP_PX), w, h)
      : rect(widthPx / 2 - w - 8 + k * (w + 16), middleY - h / 2, w, h);
  const panels = [
    {
      name: 'Mirrored MySQL',
      diskName: 'disk',
      logName: 'logs',
      traffic: data.mysql,
      isRevealed: true,
      box: boxAt(0),
    },
    {
      name: 'Aurora',
      diskName: 'storage node',
      logName: 'redo records',
      traffic: data.aurora,
      isRevealed: data.isRevealed,
      box: boxAt(1),
    },
  ];
  return { panels, pagePx, pageBytes: data.pageBytes, isCompact };
}

const pagesIn = (writes: readonly DiskWrite[]) => writes.filter(({ kind }) => kind !== 'log');
const logBytesIn = (writes: readonly DiskWrite[]): number =>
  sum(writes, ({ kind, bytes }) => (kind === 'log' ? bytes : 0));

function summaryOf({ traffic, diskName, logName, isRevealed }: Panel): string {
  const [writes = []] = traffic;
  const disks = formatCount(traffic.length, diskName);
  if (!isRevealed) return disks;
  const pageCount = pagesIn(writes).length;
  const pages = pageCount > 0 ? `${formatCount(pageCount, 'page')} and ` : '';
  return `${disks} each get ${pages}${formatCount(logBytesIn(writes), 'byte')} of ${logName}`;
}

function drawCentered(
  pen: Pen,
  name: string,
  text: string,
  box: Rect,
  sizePx: number,
  fill: string,
): void {
  const face = font(sizePx, 600);
  const { x, y } = center(box);
  if (box.h >= sizePx && box.w >= 28)
    pen.text(name, text, x, baselineAt(y, face), {
      face,
      fill,
      align: 'center',
      maxWidth: box.w - 2,
    });
}

function drawDisk(
  pen: Pen,
  writes: readonly DiskWrite[],
  box: Rect,
  layout: Layout,
  word: string,
): void {
  const { colors } = pen;
  const { pagePx, isCompact } = layout;
  const { logPx } = sizesOf(isCompact);
  const { x } = center(box);
  const pages = pagesIn(writes);
  const sidePx = pagePx * Math.sqrt(logBytesIn(writes) / layout.pageBytes);
  const log = rect(x - sidePx / 2, box.y + (logPx - sidePx) / 2, sidePx, sidePx);
  pen.rect('log', 'mark', log, 1, { fill: colors.redo, stroke: colors.redoStroke, width: 1 });
  const labelPx = clamp(Math.round(pagePx / 4), 12, 16);
  if (pages.length === 0)
    drawCentered(
      pen,
      'word',
      word,
      { ...box, y: box.y + logPx - 4, h: 16 },
      labelPx,
      colors.redoText,
    );
  pages.forEach(({ kind }, k) => {
    const [left, pitch] = [x - pagePx - GAP_PX / 2, pagePx + GAP_PX];
    const page = rect(
      left + (k % 2) * pitch,
      box.y + logPx + Math.floor(k / 2) * pitch,
      pagePx,
      pagePx,
    );
    const outline = pageOutline(page);
    pen.withOwner(`page-${box.x}-${k}`, 0.14, () =>
      pen.poly('tint', 'chip', outline, { fill: colors.pageStroke }, true),
    );
    pen.poly(`page-${k}`, 'chip', outline, { stroke: colors.pageStroke, width: 1.5 }, true);
    const rowText = fitText(pen, [word, 'row'], font(labelPx, 600), pagePx - 2);
    const [text, fill] = kind === 'row page' ? [rowText, colors.redoText] : ['undo', colors.muted];
    drawCentered(pen, `label-${k}`, text, page, labelPx, fill);
  });
}

function drawPanel(pen: Pen, panel: Panel, layout: Layout, word: string): void {
  const { colors } = pen;
  const { name, box, traffic, isRevealed } = panel;
  const { isCompact } = layout;
  const { padPx, titlePx, footerPx } = sizesOf(isCompact);
  const [left, fill] = [box.x + padPx, colors.text];
  pen.withOwner(name, 1, () => {
    pen.rect('band', 'band', box, 10, { fill: colors.band });
    pen.text('name', name, left, box.y + (isCompact ? 22 : 36), {
      face: font(isCompact ? 15 : 20, 650),
      fill,
    });
    const total = isRevealed ? formatTraffic(traffic) : '? KB';
    if (isCompact)
      pen.text('total', total, box.x + box.w - padPx, box.y + 23, {
        face: font(20, 700),
        fill,
        align: 'right',
      });
    else {
      const totalPx =
        12 + pen.text('total', total, left, box.y + 92, { face: font(48, 700), fill });
      const style = { face: font(16), fill: colors.muted, maxWidth: box.w - totalPx - 2 * padPx };
      pen.text('purpose', `sent to write ${quoteWord(word)}`, left + totalPx, box.y + 92, style);
    }
    const face = font(isCompact ? 12 : 16);
    const wordings = [summaryOf(panel), formatCount(traffic.length, panel.diskName)];
    const y = baselineAt(box.y + box.h - footerPx / 2, face);
    pen.text('summary', fitText(pen, wordings, face, box.w - 2 * padPx), left, y, { face, fill });
  });
  const pitch = (box.w - padPx) / traffic.length;
  for (const [k, writes] of traffic.entries())
    pen.withOwner(`${name}-${k}`, 1, () => {
      const disk = rect(
        left + k * pitch,
        box.y + titlePx,
        pitch - padPx,
        box.h - titlePx - footerPx,
      );
      pen.rect('disk', 'chip', disk, 6, { fill: colors.card, stroke: colors.lineStrong, width: 1 });
      if (isRevealed) drawDisk(pen, writes, disk, layout, word);
      else drawCentered(pen, 'unknown', '?', disk, 20, colors.muted);
    });
}

function drawNote(pen: Pen, { panels: [first, last], isCompact }: Layout): void {
  if (!first || !last) return;
  const { x, y, w, h } = last.box;
  const box = rect(first.box.x, y + h + GAP_PX, x + w - first.box.x, NOTE_PX);
  pen.withOwner('note', 1, () =>
    drawCentered(pen, 'text', NOTE, box, isCompact ? 12 : 14, pen.colors.muted),
  );
}

function describeTraffic({ word }: TrafficData, { panels }: Layout): string {
  const sentences = panels.map(
    (panel) =>
      `${panel.name}: ${summaryOf(panel)}, ${panel.isRevealed ? `${formatTraffic(panel.traffic)} in all` : 'each with a question mark'}.`,
  );
  return `What two databases send to storage to write ${quoteWord(word)}, drawn to scale. ${sentences.join(' ')} ${NOTE}`;
}

export const createTrafficRenderer = (measure: MeasureText): DiagramRenderer<TrafficData> =>
  createLayeredRenderer<TrafficData, Layout>(measure, {
    layout: layoutPanels,
    drawActors(pen, layout, { word }) {
      for (const panel of layout.panels) drawPanel(pen, panel, layout, word);
      drawNote(pen, layout);
    },
    describe: describeTraffic,
  });
