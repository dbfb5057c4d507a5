/** Places two bands with the same columns, Aurora's above MySQL's, and the outages below them. */

import { sum } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import { font } from '../drawing/pen.ts';
import type { QuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import type { CanvasFont } from '../theme/fonts.ts';

export interface Metrics {
  readonly isNarrow: boolean;
  /** Scales a length from the design for a laptop. */
  px(designPx: number): number;
  face(designPx: number, weight?: number): CanvasFont;
}

export type BandLayout = ReturnType<typeof placeBand>;

/** A storage node, or the first line of MySQL's disk. It reads from left to right. */
export interface RowLayout {
  readonly box: Rect;
  readonly name: Rect;
  readonly page: Rect;
  readonly log: Rect;
}

export type FailoverLayout = ReturnType<typeof layOutFailover>;

const DESIGN = { w: 1_160, h: 620 };
const MIN_TEXT_PX = 12;
const NODE_COUNT = 6;
/** The redo that a mark stands for, on both sides. */
export const MARK_BYTES = 10e6;
/** A last, partial mark is drawn whole, so that only an empty backlog looks empty. */
export const markCount = (bytes: number): number => Math.ceil(bytes / MARK_BYTES);
/** The marks of the largest log. */
const MAX_MARKS = markCount(1e9);

/** The shares of the writer, a gap, storage, a gap and the target. */
const WIDE_COLUMNS = [0.135, 0.065, 0.52, 0.085, 0.195];
const NARROW_COLUMNS = [0.172, 0.04, 0.478, 0.04, 0.27];

function metricsFor({ widthPx, bottomY, narrow }: QuestionViewport): Metrics {
  const scale = clamp(Math.min(widthPx / DESIGN.w, bottomY / DESIGN.h), 0.66, 1.5);
  const px = (designPx: number): number => Math.round(designPx * scale);
  return {
    isNarrow: narrow,
    px,
    face: (designPx, weight) => font(Math.max(MIN_TEXT_PX, px(designPx)), weight),
  };
}

function placeBand(box: Rect, { isNarrow, px }: Metrics) {
  const padPx = isNarrow ? 5 : px(12);
  const inner = insetRect(box, padPx, 0);
  const headerPx = clamp(Math.round(box.h * 0.17), 18, px(40));
  const shares = isNarrow ? NARROW_COLUMNS : WIDE_COLUMNS;
  const edge = (k: number): number => Math.round(inner.x + inner.w * sum(shares.slice(0, k)));
  const body = (k: number): Rect =>
    rect(edge(k), box.y + headerPx, edge(k + 1) - edge(k), box.h - headerPx - padPx);
  const card = (k: number): Rect => insetRect(body(k), 0, Math.max(0, (body(k).h - px(156)) / 2));
  const header = (from: number, to: number): Rect =>
    rect(edge(from) + 2, box.y + 1, edge(to) - edge(from) - 4, headerPx);
  return {
    box,
    title: header(0, 2),
    heading: header(2, 4),
    corner: header(4, 5),
    writer: card(0),
    storage: body(2),
    target: card(4),
  };
}

function placeRow(box: Rect, { isNarrow, px }: Metrics): RowLayout {
  const nameX = box.x + (isNarrow ? 4 : px(10));
  const page = rect(nameX + Math.max(20, px(28)), box.y, isNarrow ? 13 : px(28), box.h);
  const logX = right(page) + px(4);
  return {
    box,
    name: rect(nameX, box.y, page.x - nameX, box.h),
    page,
    log: rect(logX, box.y, right(box) - logX - (isNarrow ? 4 : px(12)), box.h),
  };
}

function placeNodes(storage: Rect, metrics: Metrics): readonly RowLayout[] {
  const gapPx = storage.h < 130 ? 2 : metrics.px(4);
  const pitchPx = (storage.h + gapPx) / NODE_COUNT;
  return Array.from({ length: NODE_COUNT }, (_, k) => {
    const y = Math.round(storage.y + k * pitchPx);
    return placeRow(rect(storage.x, y, storage.w, Math.round(pitchPx - gapPx)), metrics);
  });
}

function placeDisk(storage: Rect, metrics: Metrics) {
  const { isNarrow, px } = metrics;
  const inner = insetRect(storage, 0, clamp(Math.round(storage.h * 0.06), 3, px(12)));
  const figurePx = Math.max(14, Math.round(inner.h * 0.28));
  const columns = isNarrow ? 20 : 25;
  const pitchY = (inner.h - figurePx) / (MAX_MARKS / columns);
  const row = placeRow({ ...inner, h: pitchY }, metrics);
  const x = isNarrow ? row.name.x : row.log.x;
  const figure = rect(x, bottom(inner) - figurePx + 1, right(row.log) - x, figurePx);
  const pitchX = row.log.w / columns;
  const markPx = Math.min(pitchY - 2, Math.max(8, pitchX * 0.8));
  return { disk: { ...row, figure }, grid: { columns, pitchX, pitchY, markPx } };
}

export function layOutFailover(viewport: QuestionViewport) {
  const metrics = metricsFor(viewport);
  const { isNarrow, px, face } = metrics;
  const { widthPx, top, bottomY } = viewport;
  const w = Math.min(widthPx - (isNarrow ? 8 : 24), Math.max(1_400, (bottomY - top) * 2.4));
  const x = Math.round((widthPx - w) / 2);
  const gapPx = isNarrow ? 4 : px(8);
  const keyPx = isNarrow ? gapPx : Math.max(18, px(30));
  const chartPx = isNarrow ? 34 : Math.max(36, px(60));
  const sourcePx = (isNarrow ? 3 : 2) * (face(14).size + 2) + gapPx;
  const freePx = bottomY - top - gapPx - keyPx - chartPx - sourcePx;
  const bandPx = clamp(Math.floor(freePx / 2), 40, px(320));
  const aurora = placeBand(rect(x, top, w, bandPx), metrics);
  const mysql = placeBand(rect(x, top + bandPx + gapPx, w, bandPx), metrics);
  const line = (y: number, h: number): Rect =>
    rect(aurora.title.x, y, right(aurora.corner) - aurora.title.x, h);
  const chart = line(bottom(mysql.box) + keyPx, chartPx);
  return {
    ...metrics,
    ...placeDisk(mysql.storage, metrics),
    aurora,
    mysql,
    nodes: placeNodes(aurora.storage, metrics),
    /** A phone has no line for it, so it gives way to the chart. */
    key: isNarrow ? chart : line(bottom(mysql.box), keyPx),
    chart,
    source: line(bottom(chart) + gapPx / 2, sourcePx - gapPx / 2),
  };
}
