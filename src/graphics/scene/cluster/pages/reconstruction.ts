/**
 * Draws a page read in a closed node. A copy of the old page moves through the log, takes each
 * record's value, and comes to rest in memory. A page that is already there stays, and the newer
 * records come to it.
 */

import { easeSinInOut } from 'd3-ease';
import { interpolateNumber, interpolateObject } from 'd3-interpolate';
import { scaleLinear } from 'd3-scale';
import type { NodeModel, Rebuild, Wordings } from '../../../../analysis/cluster/model.ts';
import type { BuiltValue, PageCopy } from '../../../../analysis/cluster/value-model.ts';
import type { RowValue } from '../../../../analysis/requests/row/row-value.ts';
import type { DisplayItem, Rect } from '../../drawing/display-list.ts';
import { center, clamp, overlaps, rectAround, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { boundaryX, columnOpacity, wordAt } from '../columns/axis.ts';
import type { NodePlace } from '../layout/types.ts';
import { drawArrowhead, drawRecordMark } from '../marks.ts';
import { recordAt } from '../records.ts';
import { boundsOf } from '../subject/bounds.ts';
import { drawBuiltPage, drawValueRecord } from '../values/word.ts';
import { type PageRow, progressIn } from './row.ts';

/** The copy reaches a record after this share of its time, so that the new value can be read at rest. */
const TRAVEL_SHARE = 0.5;
const MIN_COPY_PX = 13;
/** The last record's time also has to cover the way to memory. */
const LAST_RECORD_SHARES = [0, TRAVEL_SHARE, 0.65, 1];

/** True while a copy may lie on the log, which is then drawn with it in every frame. */
export const isLogCovered = ({ rebuild, stopped }: NodeModel, { valuePage, memory }: NodePlace) =>
  !!(rebuild && valuePage && !stopped && (rebuild.copy || !memory));

/** Removes the texts that `box` is about to cover, because half of “$24” would read as another value. */
function clearTextsUnder({ items, owner }: Pen, box: Rect): void {
  const isCovered = (item: DisplayItem): boolean =>
    item.kind === 'text' && item.of === owner && overlaps(boundsOf(item), box);
  items.splice(0, items.length, ...items.filter((item) => !isCovered(item)));
}

function drawCopy(pen: Pen, value: RowValue, box: Rect, tags: Wordings): void {
  clearTextsUnder(pen, box);
  drawBuiltPage(pen, 'copy', value, box, tags);
}

/** Without a column for memory, the copy rests over the end of the log: in the line above it, if there is one. */
function restingBox({ place: { memory, note, logY, record }, page, layout }: PageRow): Rect {
  const x = layout.columns.right - page.w - 2;
  const linePx = logY - record.h / 2 - page.y + 1;
  const hasLine = note && note.x > page.x && linePx >= MIN_COPY_PX;
  return memory ?? (hasLine ? { ...page, x, y: page.y - 2, h: linePx } : { ...page, x });
}

/** Returns the column of a record, or of the count that stands for it, or -1 if it is out of view. */
function columnOf({ axis, layout }: PageRow, lsn: number): number {
  const { lsns, countIndex = -1 } = axis;
  const k = lsn <= (lsns[countIndex] ?? 0) ? countIndex : lsns.indexOf(lsn);
  return k >= 0 && columnOpacity(axis, layout, k) === 1 ? k : -1;
}

/** Returns the left edge of the copy while it covers a record. It starts just after the page. */
function stopAt(row: PageRow, lsn: number | undefined): number {
  const { page, axis, layout } = row;
  const x = lsn === undefined ? undefined : axis.xs[columnOf(row, lsn)];
  return clamp((x ?? 0) - page.w / 2, layout.columns.left - 2, restingBox(row).x);
}

function drawMovingCopy(pen: Pen, { applied, left }: Rebuild, copy: PageCopy, row: PageRow): void {
  const { page, display } = row;
  const { next } = copy;
  const t = progressIn(copy.span, display);
  if (!next && t === 0) return;
  const [from, to] = [next ? stopAt(row, applied.at(-1)) : page.x, stopAt(row, next?.lsn)];
  const isLast = left.length <= (next ? 1 : 0);
  const shares = isLast ? LAST_RECORD_SHARES : [0, TRAVEL_SHARE, 1];
  const stops = [...[from, to, to].map((x) => ({ ...page, x })), restingBox(row)];
  const box = scaleLinear(shares, stops.slice(0, shares.length)).interpolate(
    (a, b) => (share) => interpolateObject(a, b)(easeSinInOut(share)),
  )(t);
  const { value = copy.value } = t > TRAVEL_SHARE && next ? next : {};
  drawCopy(pen, value, box, ['copy']);
}

function drawKeptCopy(pen: Pen, { value, next, span }: PageCopy, row: PageRow): void {
  const { axis, display } = row;
  const box = restingBox(row);
  const t = progressIn(span, display) / TRAVEL_SHARE;
  const k = next ? columnOf(row, next.lsn) : -1;
  if (k >= 0 && t > 0 && t <= 1) {
    const from = recordAt(row, k);
    const endX = Math.max(from.x, box.x - from.w / 2);
    const at = { ...from, x: interpolateNumber(from.x, endX)(easeSinInOut(t)) };
    const word = wordAt(axis, k);
    clearTextsUnder(pen, rectAround(at, at.w, at.h));
    if (word) drawValueRecord(pen, 'copy-record', 'applied', word.value, at);
    else drawRecordMark(pen, 'copy-record', 'applied', at);
  }
  const { value: shown = value } = t > 1 && next ? next : {};
  drawCopy(pen, shown, box, ['in memory', 'cached']);
}

/** Draws the way that the finished page came, from the end of the log into memory. */
function drawWayToMemory(pen: Pen, { applied }: Rebuild, row: PageRow): void {
  const { place, axis, layout } = row;
  const tip = { x: restingBox(row).x - 2, y: center(row.page).y };
  const from = { ...tip, x: boundaryX(axis, layout, Infinity) + 4 };
  if (!place.memory || applied.length === 0 || tip.x - from.x < 10) return;
  const stroke = pen.colors.pageStroke;
  pen.lines('rebuild', 'mark', [from.x, from.y, tip.x, tip.y], { stroke, width: 2 });
  drawArrowhead(pen, from, tip, stroke);
}

export function drawRead(pen: Pen, rebuild: Rebuild, built: BuiltValue | null, row: PageRow): void {
  const { copy, isCached } = rebuild;
  if (copy) {
    if (isCached) drawKeptCopy(pen, copy, row);
    else drawMovingCopy(pen, rebuild, copy, row);
    return;
  }
  drawWayToMemory(pen, rebuild, row);
  const box = restingBox(row);
  if (built && !row.place.memory && box.x > right(row.page))
    drawCopy(pen, built.value, box, ['in memory', 'copy']);
}
