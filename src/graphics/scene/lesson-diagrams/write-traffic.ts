/**
 * Draws what Aurora and mirrored MySQL send to storage for one write, before and after its commit.
 * Area stands for bytes.
 */
import { greatest, range, sum } from 'd3-array';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import { baselineAt, DASH, fitText, font, pageOutline } from '../cluster/marks.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from './diagram.ts';
import { createLayeredRenderer } from './layered-renderer.ts';
import type { QuestionViewport } from './question-viewport.ts';

export interface StorageWrite {
  readonly kind: 'log' | 'row page' | 'undo page';
  readonly bytes: number;
  readonly isAfterCommit: boolean;
}

/** What crosses the network to each of a system's copies. */
export type Traffic = readonly (readonly StorageWrite[])[];

const NAMES = { aurora: 'Aurora', mysql: 'Mirrored MySQL' };
type System = keyof typeof NAMES;

export interface TrafficData extends Readonly<Record<System, Traffic>> {
  readonly word: string;
  readonly pageBytes: number;
  /** The system whose traffic the reader is asked to predict. */
  readonly hidden: System | null;
}

const GAP_PX = 4;
const NOTES = [
  'Network traffic of one simulated write. Load narrows the gap.',
  'One simulated write. Load narrows the gap.',
];

export const totalBytes = (traffic: Traffic): number => sum(traffic.flat(), ({ bytes }) => bytes);

export const formatTraffic = (traffic: Traffic): string =>
  `${formatNumber(totalBytes(traffic) / 1_024, { maximumFractionDigits: 1 })}\u00a0KB`;

export const trafficIn = (traffic: Traffic, phase: 'before' | 'after'): Traffic =>
  traffic.map((writes) => writes.filter((each) => each.isAfterCommit === (phase === 'after')));

const pagesIn = (traffic: Traffic) => traffic.flat().filter(({ kind }) => kind !== 'log');

/** Returns the full grid that makes `count` squares as large as possible within `area`. */
function fitGrid(count: number, { w, h }: Rect) {
  const grids = range(1, count + 1)
    .filter((columns) => count % columns === 0)
    .map((columns) => ({ columns, pitch: Math.min(w / columns, (h * columns) / count) }));
  return greatest(grids, ({ pitch }) => pitch) ?? { columns: 1, pitch: Math.min(w, h) };
}

function layoutTraffic(data: TrafficData, { widthPx, top, captionY }: QuestionViewport) {
  const heightPx = captionY - top;
  // Every length is a multiple of the type size.
  const em = Math.round(clamp(Math.min(widthPx / 46, heightPx / 30), 12, 26));
  const area = rect(em / 2, top + 2 * em, widthPx - em, heightPx - 4 * em);
  const commitX = area.x + area.w * (widthPx < 600 ? 0.4 : 0.32);
  const auroraPx = Math.max(6.5 * em, area.h * 0.28);
  const panelOf = (system: System, y: number, h: number) => {
    const x = commitX + em;
    const box = rect(area.x, y, area.w, h);
    const before = rect(area.x + em, y + 4.2 * em, commitX - area.x - 2 * em, 2 * em);
    // The last line stays free for the subject's label.
    const after = rect(x, y + 2.2 * em, right(area) - x - em, h - 3.7 * em - 14);
    return { system, box, before, after };
  };
  const aurora = panelOf('aurora', area.y, auroraPx);
  const mysql = panelOf('mysql', area.y + auroraPx + em / 2, area.h - auroraPx - em / 2);
  const grid = fitGrid(pagesIn(data.mysql).length, mysql.after);
  return { em, area, commitX, aurora, mysql, ...grid, pagePx: Math.max(2, grid.pitch - GAP_PX) };
}

type Layout = ReturnType<typeof layoutTraffic>;

function drawPages(pen: Pen, layout: Layout, system: System, data: TrafficData): void {
  const { columns, pitch, pagePx, em } = layout;
  const { pageStroke, pageText } = pen.colors;
  const { x, y } = layout[system].after;
  const face = font(Math.round(clamp(pagePx / 5, 12, em)), 600);
  for (const [k, { kind }] of pagesIn(data[system]).entries()) {
    const box = rect(
      x + (k % columns) * pitch,
      y + Math.floor(k / columns) * pitch,
      pagePx,
      pagePx,
    );
    const [outline, at] = [pageOutline(box), center(box)];
    pen.withOwner(system, 0.2, () =>
      pen.poly(`tint-${k}`, 'chip', outline, { fill: pageStroke }, true),
    );
    pen.poly(`page-${k}`, 'chip', outline, { stroke: pageStroke, width: 1.5 }, true);
    const text = kind === 'row page' ? fitText(pen, [data.word, 'row'], face, pagePx - 2) : '';
    pen.text(`word-${k}`, text, at.x, baselineAt(at.y, face), {
      face,
      fill: pageText,
      align: 'center',
    });
  }
}

/** Draws one square for the log that each copy is sent, and then their total. */
function drawLogs(pen: Pen, layout: Layout, system: System, data: TrafficData): void {
  const { redo, redoStroke, redoText } = pen.colors;
  const { before } = layout[system];
  const [logs, face, { y }] = [
    trafficIn(data[system], 'before'),
    font(layout.em, 600),
    center(before),
  ];
  let { x } = before;
  for (const [k, writes] of logs.entries()) {
    const side = layout.pagePx * Math.sqrt(totalBytes([writes]) / data.pageBytes);
    const style = { fill: redo, stroke: redoStroke, width: 1 };
    pen.rect(`log-${k}`, 'mark', rect(x, y - side / 2, side, side), 1, style);
    x += side + layout.em / 4;
  }
  const size = formatTraffic(logs);
  const text = fitText(pen, [`${size} of log`, `${size} log`, size], face, layout.commitX - x - 6);
  pen.text('before', text, x + 3, baselineAt(y, face), { face, fill: redoText });
}

function laterText(traffic: Traffic): string {
  const later = trafficIn(traffic, 'after');
  const pages = formatCount(pagesIn(later).length, 'whole page');
  return pagesIn(later).length > 0 ? `${formatTraffic(later)}, with ${pages}` : 'no pages';
}

function drawPanel(pen: Pen, layout: Layout, system: System, data: TrafficData): void {
  const { em } = layout;
  const { box, before, after } = layout[system];
  const { text: fill, zone, muted, pageText } = pen.colors;
  const [isHidden, y] = [data.hidden === system, box.y + 1.6 * em];
  pen.rect('band', 'band', box, 12, { fill: zone });
  pen.text('name', NAMES[system], before.x, y, { face: font(em + 1, 700), fill });
  const total = isHidden ? '? KB' : formatTraffic(data[system]);
  const totalPx = pen.text('total', total, before.x, y + 2.2 * em, {
    face: font(2 * em, 700),
    fill,
  });
  const x = before.x + totalPx + em / 3;
  const suffix = fitText(pen, ['in all'], font(em), layout.commitX - x - 2);
  pen.text('suffix', suffix, x, y + 2.2 * em, { face: font(em), fill: muted });
  if (isHidden) return;
  const color = pagesIn(data[system]).length > 0 ? pageText : muted;
  pen.text('after', laterText(data[system]), after.x, y, { face: font(em, 600), fill: color });
  drawLogs(pen, layout, system, data);
  drawPages(pen, layout, system, data);
}

function drawHeadings(pen: Pen, { em, area, commitX }: Layout): void {
  const { text, muted, ackStroke } = pen.colors;
  const [style, y] = [{ face: font(em, 600), fill: text }, area.y - 0.6 * em];
  const before = pen.pickFittingText(
    ['Sent before the commit', 'Before the commit'],
    style.face,
    commitX - 2 * em,
  );
  pen.text('before', before, area.x + em, y, style);
  pen.text('after', 'Sent after the commit', commitX + em, y, style);
  const line = [commitX, y - em, commitX, bottom(area)];
  pen.lines('commit', 'ruler', line, { stroke: ackStroke, width: 2, dash: DASH });
  const face = font(Math.max(12, em - 4));
  const note = pen.pickFittingText(NOTES, face, area.w);
  pen.text('note', note, center(area).x, baselineAt(bottom(area) + em, face), {
    face,
    fill: muted,
    align: 'center',
  });
}

function describeSystem(data: TrafficData, system: System): string {
  const traffic = data[system];
  if (data.hidden === system) return `${NAMES[system]}: a question mark.`;
  return `${NAMES[system]}: ${formatTraffic(traffic)} in all, to ${traffic.length} copies. Before the commit, ${formatTraffic(trafficIn(traffic, 'before'))} of log. After it, ${laterText(traffic)}.`;
}

/** Its boxes are `aurora`, `mysql`, and `pages` for those that MySQL sends after the commit. */
export const createTrafficRenderer = (measure: MeasureText): DiagramRenderer<TrafficData> =>
  createLayeredRenderer<TrafficData, Layout>(measure, {
    layout: layoutTraffic,
    drawActors(pen, layout, data) {
      for (const system of ['aurora', 'mysql'] as const)
        pen.withOwner(system, 1, () => drawPanel(pen, layout, system, data));
      pen.withOwner('headings', 1, () => drawHeadings(pen, layout));
    },
    boxes: ({ aurora, mysql, columns, pitch }, data) => ({
      aurora: aurora.box,
      mysql: mysql.box,
      pages: {
        ...mysql.after,
        w: columns * pitch - GAP_PX,
        h: (pagesIn(data.mysql).length / columns) * pitch - GAP_PX,
      },
    }),
    describe: (data) =>
      `What two databases send to storage to write ${quoteWord(data.word)}, drawn to scale. ${describeSystem(data, 'aurora')} ${describeSystem(data, 'mysql')} ${NOTES[0]}`,
  });
