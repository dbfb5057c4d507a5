/**
 * Draws a page read in a closed node. The node's row extends toward its wire to hold a copy of the
 * base page, so the copy covers neither the log nor another node. Each record then travels into it.
 */

import { easeCubicOut, easeSinInOut } from 'd3-ease';
import { interpolateObject } from 'd3-interpolate';
import type { Rebuild } from '../../../../analysis/cluster/model.ts';
import type { PageCopy } from '../../../../analysis/cluster/value-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { FrameDisplay } from '../display.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { cardRadius } from '../machine.ts';
import { baselineAt, drawArrowhead, fitText, font, pageOutline, redoPen } from '../marks.ts';
import { drawWord, pageWordings } from '../values/word.ts';
import {
  drawMovingRecord,
  hasLanes,
  type PageRow,
  placeOnWay,
  progressIn,
} from './moving-record.ts';

/** A page or a record arrives after this share of its time, so that its word can be read at rest. */
const TRAVEL_SHARE = 0.7;
const WIDE_COPY_PX = 116;
const LINE_PX = 15;
const LABEL_FONT = font(12, 600);

const copyWidthPx = (node: Rect, { instanceX, instanceW }: ClusterLayout): number =>
  clamp(node.x - instanceX - instanceW, 50, WIDE_COPY_PX);

/** How far a node's box grows to the left while it holds a copy. */
export const extensionPx = (node: Rect, layout: ClusterLayout): number =>
  copyWidthPx(node, layout) - (layout.isNarrow ? 3 : 0);

function copyBox({ place: { box }, page, layout }: PageRow): Rect {
  const [end, w] = [box.x + 6, copyWidthPx(box, layout)];
  const h = Math.max(page.h, Math.min(box.h - 8, 66));
  return rect(end - w, center(box).y - h / 2, w, h);
}

/** A copy has a title above its row and a count below, as far as its height allows. */
function copyLines(box: Rect) {
  const count = clamp(Math.floor(box.h / LINE_PX), 1, 3);
  const [head, foot] = [count > 1 ? LINE_PX : 0, count > 2 ? LINE_PX : 1];
  const free = box.h - head - foot;
  const h = Math.min(free - 2, 26);
  return { count, row: rect(box.x + 2, box.y + head + (free - h) / 2, box.w - 4, h) };
}

function drawCopy(pen: Pen, rebuild: Rebuild, copy: PageCopy, box: Rect, hasLanded: boolean): void {
  const { colors } = pen;
  const { applied, left, isCached } = rebuild;
  const { count, row } = copyLines(box);
  const written = hasLanded ? copy.next?.value : undefined;
  const isChanged = copy.isChanged || written !== undefined;
  const outline = { fill: colors.card, stroke: colors.pageStroke, width: 1.75 };
  pen.poly('copy', 'chip', pageOutline(box), outline, true);
  if (isChanged) pen.rect('copy-row', 'mark', row, 3, { fill: colors.ack });
  const word = pageWordings(written === undefined ? copy.value : written);
  drawWord(pen, 'copy', word, row, isChanged ? colors.onAck : colors.text);
  const label = (name: string, wordings: readonly string[], y: number, fill: string) => {
    const text = fitText(pen, wordings, LABEL_FONT, box.w - (count > 2 ? 16 : 6));
    pen.text(name, text, box.x + 4, baselineAt(y, LABEL_FONT), { face: LABEL_FONT, fill });
  };
  const titles = ['copy in memory', ...(isCached ? ['cached'] : []), 'copy'];
  if (count > 1) label('copy-title', titles, (box.y + row.y) / 2, colors.pageText);
  const total = applied.length + left.length;
  const share = `${applied.length + Number(hasLanded)} of ${total}`;
  if (count > 2 && total > 0)
    label('copy-count', [`${share} applied`, share], (bottom(row) + bottom(box)) / 2, colors.text);
}

/** Says where the copy came from, along an arrow from the page on disk if it came from there. */
function drawOrigin(pen: Pen, { isCached }: Rebuild, copy: Rect, row: PageRow): void {
  const { place, page, layout } = row;
  const { pageStroke: stroke, pageText: fill, card } = pen.colors;
  const y = Math.max(place.box.y + 9, page.y + 2);
  const tip = { x: right(copy) + 1, y };
  const x = layout.columns.left;
  if (!hasLanes(place) || tip.x > page.x - 12) return;
  const from = { x: isCached ? x : page.x, y };
  pen.lines('rebuild-origin', 'mark', [from.x, y, tip.x, y], { stroke, width: 2 });
  drawArrowhead(pen, from, tip, stroke);
  if (tip.x > x - 12) return;
  const wordings = isCached
    ? [`copied from ${place.id}’s page cache`, 'from its cache']
    : ['copied from the page on disk', 'copied from disk'];
  const text = fitText(pen, wordings, LABEL_FONT, page.x - x - 20);
  const w = pen.measure(text, LABEL_FONT.font);
  if (text) pen.rect('rebuild-label', 'label', rect(x, y - 3, w + 8, 6), 0, { fill: card });
  pen.text('rebuild-text', text, x + 4, baselineAt(y, LABEL_FONT), { face: LABEL_FONT, fill });
}

/** Outlines the node together with the `px` that it has grown by. */
function drawExtension(pen: Pen, { place }: PageRow, px: number): void {
  const { card, pageStroke } = pen.colors;
  const { x, y, w, h } = place.box;
  const r = cardRadius(place);
  pen.rect('rebuild-memory', 'frame', rect(x - px, y, px + 7, h), r, { fill: card });
  pen.rect('rebuild-seam', 'frame', rect(x - 1, y, 8, h), 0, { fill: card });
  pen.rect('rebuild', 'frame', rect(x - px, y, w + px, h), r, { stroke: pageStroke, width: 2 });
}

export function drawPageCopy(
  pen: Pen,
  rebuild: Rebuild,
  copy: PageCopy,
  row: PageRow,
  display: FrameDisplay,
): void {
  const { place, page, layout } = row;
  const t = Math.min(1, progressIn(copy.span, display) / TRAVEL_SHARE);
  const { next } = copy;
  if (!next && t === 0) return;
  const home = copyBox(row);
  const box = next ? home : interpolateObject(page, home)(easeSinInOut(t));
  const grownPx = extensionPx(place.box, layout);
  drawExtension(pen, row, grownPx * (next ? 1 : easeCubicOut(t)));
  drawOrigin(pen, rebuild, box, row);
  drawCopy(pen, rebuild, copy, box, next !== null && t === 1);
  if (!next || t === 0 || t === 1) return;
  const at = placeOnWay(row, next.lsn, center(copyLines(home).row), t);
  // A read applies only durable records.
  drawMovingRecord(redoPen(pen, true), next, at, row);
}
