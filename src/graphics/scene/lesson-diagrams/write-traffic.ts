/**
 * Draws what Aurora and mirrored MySQL send to storage for one write, before and after its commit.
 * Area stands for bytes.
 */

import { greatest, range, sum } from 'd3-array';
import { formatCount } from '../../../text/format.ts';
import { bareWord, quoteWord } from '../../../text/word.ts';
import { DASH, pageOutline } from '../cluster/marks.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../drawing/geometry.ts';
import { DISK_PATH, drawIcon } from '../drawing/icons.ts';
import { font, type Pen } from '../drawing/pen.ts';
import { formatKilobytes } from '../drawing/quantity-text.ts';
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
  /** The system that the caption is about. Only its pages are in full color. */
  readonly focus: System;
}

const GAP_PX = 4;
const SOURCES = ['Network traffic of one simulated write.', 'One simulated write.'];

export const totalBytes = (traffic: Traffic): number => sum(traffic.flat(), ({ bytes }) => bytes);

export const formatTraffic = (traffic: Traffic): string => formatKilobytes(totalBytes(traffic));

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

function layoutTraffic(data: TrafficData, { widthPx, top, bottomY }: QuestionViewport) {
  const heightPx = bottomY - top;
  // Every length is a multiple of the type size.
  const em = Math.round(clamp(Math.min(widthPx / 46, heightPx / 30), 12, 26));
  const area = rect(em / 2, top + em / 4, widthPx - em, heightPx - 2 * em);
  const commitX = area.x + area.w * (widthPx < 600 ? 0.38 : 0.26);
  const auroraPx = Math.max(7 * em, area.h * 0.28);
  const panelOf = (system: System, y: number, h: number) => {
    const [x, marksY] = [commitX + em, y + 5.9 * em];
    const box = rect(area.x, y, area.w, h);
    const before = rect(area.x + em, marksY, commitX - area.x - 2 * em, h - 6.4 * em);
    // The last line stays free for the subject's label.
    const after = rect(x, marksY, right(area) - x - em, h - 7 * em - 22);
    const copies = data[system].length;
    const diskPx = Math.min(h - 3.2 * em, (area.w - 2 * em) / copies, 10 * em);
    const disksY = y + (h + 2.6 * em - diskPx) / 2;
    const unknown = rect(center(box).x - (copies * diskPx) / 2, disksY, copies * diskPx, diskPx);
    const title = rect(before.x, y + 0.6 * em, 15.5 * em, 2 * em);
    return { system, box, title, before, after, unknown };
  };
  const aurora = panelOf('aurora', area.y, auroraPx);
  const mysql = panelOf('mysql', area.y + auroraPx + em / 2, area.h - auroraPx - em / 2);
  const grid = fitGrid(pagesIn(data.mysql).length, mysql.after);
  return { em, area, commitX, aurora, mysql, ...grid, pagePx: Math.max(2, grid.pitch - GAP_PX) };
}

type Layout = ReturnType<typeof layoutTraffic>;

function drawPages(pen: Pen, layout: Layout, system: System, data: TrafficData): void {
  const { columns, pitch, pagePx, em } = layout;
  const pale = { pageStroke: pen.colors.ghost, pageText: pen.colors.muted };
  const { pageStroke, pageText } = data.focus === system ? pen.colors : pale;
  const { x, y } = layout[system].after;
  const face = font(Math.round(clamp(pagePx / 5, 12, em)), 600);
  for (const [k, { kind }] of pagesIn(data[system]).entries()) {
    const [column, row] = [k % columns, Math.floor(k / columns)];
    const box = rect(x + column * pitch, y + row * pitch, pagePx, pagePx);
    const [outline, at] = [pageOutline(box), center(box)];
    pen.polygon(`tint-${k}`, 'chip', outline, { fill: pageStroke, alpha: 0.2 });
    pen.polygon(`page-${k}`, 'chip', outline, { stroke: pageStroke, width: 1.5 });
    const words = kind === 'row page' ? [quoteWord(data.word), bareWord(data.word), 'row'] : [];
    const style = { face, fill: pageText, align: 'center', fitWidth: pagePx - 2 } as const;
    pen.label(`word-${k}`, words, at.x, at.y, style);
  }
}

/** Draws one square for the log that each copy is sent. */
function drawLogs(pen: Pen, layout: Layout, system: System, data: TrafficData): void {
  const style = { fill: pen.colors.redo, stroke: pen.colors.redoStroke, width: 1 };
  const { x, y } = layout[system].before;
  for (const [k, writes] of trafficIn(data[system], 'before').entries()) {
    const side = layout.pagePx * Math.sqrt(totalBytes([writes]) / data.pageBytes);
    pen.rect(`log-${k}`, 'mark', rect(x + k * (side + layout.em / 3), y, side, side), 1, style);
  }
}

/** Draws a disk with a question mark for each copy. */
function drawUnknown(pen: Pen, area: Rect, copies: number): void {
  const { muted } = pen.colors;
  const sizePx = area.h;
  const face = font(Math.max(12, Math.round(sizePx / 3)), 700);
  for (const k of range(copies)) {
    const [x, y] = [area.x + (k + 0.5) * sizePx, center(area).y];
    drawIcon(pen, [`disk-${k}`, DISK_PATH], x, y, sizePx, muted);
    const name = { face: font(Math.max(12, Math.round(sizePx / 10))), align: 'center' } as const;
    if (sizePx >= 64) pen.label(`name-${k}`, 'disk', x, y - sizePx / 4, name);
    pen.label(`unknown-${k}`, '?', x, y + sizePx / 8, { face, align: 'center' });
  }
}

const earlierText = (traffic: Traffic): string =>
  `${formatTraffic(trafficIn(traffic, 'before'))} of log`;

function laterText(traffic: Traffic): string {
  const later = trafficIn(traffic, 'after');
  const pages = formatCount(pagesIn(later).length, 'whole page');
  return pagesIn(later).length > 0 ? `${formatTraffic(later)}, with ${pages}` : 'no pages';
}

function drawPanel(pen: Pen, layout: Layout, system: System, data: TrafficData): void {
  const { em, commitX } = layout;
  const { box, before, after, unknown } = layout[system];
  const { text: fill, zone, pageText, redoText, lineStrong } = pen.colors;
  const [traffic, isHidden] = [data[system], data.hidden === system];
  pen.rect('band', 'band', box, 12, { fill: zone });
  const title = `${NAMES[system]} sends ${isHidden ? '?\u00a0KB' : formatTraffic(traffic)}`;
  const face = font(Math.round(1.5 * em), 700);
  // The subject's label needs the space beside its own title.
  const titles = data.focus === system ? [title] : [`${title} for ${quoteWord(data.word)}`, title];
  pen.text('title', pen.pickFittingText(titles, face, box.w - 2 * em), before.x, box.y + 2.1 * em, {
    face,
    fill,
  });
  if (isHidden) {
    drawUnknown(pen, unknown, traffic.length);
    return;
  }
  const drawPhase = (name: string, { x, y }: Rect, text: string, color: string): void => {
    pen.text(name, `${name} the commit`, x, y - 2 * em, { face: font(Math.max(12, em - 3)) });
    pen.text(`${name}-size`, text, x, y - 0.7 * em, { face: font(em, 650), fill: color });
  };
  drawPhase('before', before, earlierText(traffic), redoText);
  drawPhase('after', after, laterText(traffic), pagesIn(traffic).length > 0 ? pageText : fill);
  const line = [commitX, box.y + 3 * em, commitX, bottom(before)];
  pen.lines('commit', 'ruler', line, { stroke: lineStrong, width: 1.5, dash: DASH });
  drawLogs(pen, layout, system, data);
  drawPages(pen, layout, system, data);
}

/** A word about the gap would hint at the answer to a prediction. */
const notesFor = ({ hidden }: TrafficData): readonly string[] =>
  SOURCES.map((source) => (hidden ? source : `${source} Load narrows the gap.`));

function drawNote(pen: Pen, { em, area }: Layout, data: TrafficData): void {
  const face = font(Math.max(12, em - 4));
  const note = pen.pickFittingText(notesFor(data), face, area.w);
  pen.label('note', note, center(area).x, bottom(area) + 0.9 * em, { face, align: 'center' });
}

function describeSystem(data: TrafficData, system: System): string {
  const traffic = data[system];
  if (data.hidden === system) return `${NAMES[system]}: a question mark.`;
  return `${NAMES[system]}: ${formatTraffic(traffic)} in all, to ${traffic.length} copies. Before the commit, ${earlierText(traffic)}. After it, ${laterText(traffic)}.`;
}

/** Its boxes are `aurora`, `mysql`, and `pages` for those that MySQL sends after the commit. */
export const createTrafficRenderer = (measure: MeasureText): DiagramRenderer<TrafficData> =>
  createLayeredRenderer<TrafficData, Layout>(measure, {
    layout: layoutTraffic,
    drawActors(pen, layout, data) {
      for (const system of ['aurora', 'mysql'] as const)
        pen.withOwner(system, 1, () => drawPanel(pen, layout, system, data));
      drawNote(pen, layout, data);
    },
    boxes: ({ aurora, mysql, columns, pitch }, data) => ({
      aurora: aurora.title,
      mysql: mysql.unknown,
      pages: {
        ...mysql.after,
        w: columns * pitch - GAP_PX,
        h: (pagesIn(data.mysql).length / columns) * pitch - GAP_PX,
      },
    }),
    describe: (data) =>
      `What two databases send to storage to write ${quoteWord(data.word)}, drawn to scale. ${describeSystem(data, 'aurora')} ${describeSystem(data, 'mysql')} ${notesFor(data)[0]}`,
  });
