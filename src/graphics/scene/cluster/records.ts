/** Draws the records in a closed node's log. */

import type { NodeModel, RecordMark } from '../../../analysis/cluster/model.ts';
import type { PageMerge } from '../../../analysis/cluster/value-model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, rect, rectAround } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import {
  type Axis,
  boundaryX,
  columnOpacity,
  extraWidthPx,
  type LogRow,
  wordAt,
} from './columns/axis.ts';
import type { Word } from './columns/widths.ts';
import { hasWordLane } from './layout/nodes.ts';
import { drawChevron, drawRecordMark, drawSclUnderLog, recordTipPx, redoPen } from './marks.ts';
import { drawValueRecord, recordLine } from './values/word.ts';

const ON_DISK: readonly RecordMark[] = ['earlier', 'durable', 'collected'];

/** Returns the center and the size of the record in column `k`. */
export function recordAt({ place, axis, layout }: LogRow, k: number): Rect {
  const { logY, record, box } = place;
  const x = axis.xs[k] ?? 0;
  const word = wordAt(axis, k);
  if (!word && k !== axis.countIndex) return { x, y: logY, ...record };
  const w = Math.min(layout.columns.pitch + extraWidthPx(axis, layout, k), word?.px ?? Infinity);
  const h = Math.max(record.h, Math.min(15, box.h - 1));
  // Each record's tip reaches into the notch of the next.
  return { x, y: logY, w: w + recordTipPx({ w, h }) - 3, h };
}

/** True if the record in column `k`, or one that its count stands for, is moving into the page. */
export const isMerging = ({ records }: PageMerge, { lsns, countIndex }: Axis, k: number): boolean =>
  records.some(({ lsn }) => (k === countIndex ? lsn <= (lsns[k] ?? 0) : lsn === lsns[k]));

/** Names the crosses at the end of a log, if there is space after them. */
function drawMissingLabel(pen: Pen, { marks }: LogNode, { place, axis, layout }: LogRow): void {
  const { logY, box } = place;
  const { columns, hasStackedRows } = layout;
  if (marks?.at(-1) !== 'missing' || box.h < (hasStackedRows ? 46 : 32)) return;
  const x = boundaryX(axis, layout, Infinity) + 5;
  pen.text('missing', 'missing', x, logY - 4, {
    fill: pen.colors.failText,
    fitWidth: columns.right - x,
  });
}

/** A write's other records are small beside its value, so that it looks smaller than its page. */
const besideValue = (at: Rect, mark: RecordMark, { wide }: Axis): Rect =>
  wide && (mark === 'pending' || mark === 'durable') ? { ...at, w: at.w * 0.7, h: at.h * 0.7 } : at;

type LogNode = Pick<NodeModel, 'marks'> &
  Partial<Pick<NodeModel, 'scl' | 'rebuild' | 'gossip' | 'diskValue' | 'merge' | 'note'>>;

/** Draws the records that are too old to fit as one. Returns true if their number fits in it. */
export function drawOlderRecords(pen: Pen, count: number, at: Rect, isApplied: boolean): boolean {
  const { ackTint, card, ackText, pageText } = pen.colors;
  const box = rectAround(at, at.w, at.h);
  if (isApplied) drawRecordMark(pen, 'record-older', 'applied', at);
  else drawChevron(pen, 'record-older', box, { fill: ackTint, stroke: card });
  const [face, line] = [font(12), recordLine(box)];
  const text = at.h < 12 ? '' : pen.fit([`${count} more`, '…'], face, line.w + 2);
  const style = { fill: isApplied ? pageText : ackText, align: 'center' } as const;
  pen.label('record-older-count', text, center(line).x, at.y, style);
  return text.length > 1;
}

/** Returns the records that wait for a node's page, and that the count in column `k` stands for. */
export const countedLsns = ({ diskValue }: Pick<NodeModel, 'diskValue'>, axis: Axis, k: number) =>
  diskValue?.waitingLsns.filter((lsn) => lsn <= (axis.lsns[k] ?? 0)) ?? [];

/** Marks an absorbed record only if a newer one follows, because a gap would look like lost data. */
function drawAbsorbed(pen: Pen, name: string, { diskValue }: LogNode, at: Rect): void {
  if (diskValue?.waitingLsns[0] !== undefined) drawValueRecord(pen, name, 'absorbed', null, at);
}

function drawCount(pen: Pen, node: LogNode, { place, axis }: LogRow, at: Rect): void {
  const lsns = countedLsns(node, axis, axis.countIndex ?? 0);
  const isApplied = lsns.some((lsn) => node.rebuild?.applied.includes(lsn));
  if (lsns.length === 0) {
    drawAbsorbed(pen, 'record-older', node, at);
    return;
  }
  const isNamed = drawOlderRecords(pen, lsns.length, at, isApplied);
  // A bare number would read as one of the row's values, so on a phone the words stand above.
  const { note: line, valuePage } = place;
  if (isNamed || node.note || !line || line.x < (valuePage?.x ?? Infinity)) return;
  pen.label('record-older-label', `${lsns.length} more`, line.x, center(line).y);
}

const isGossiped = ({ gossip }: LogNode, lsn: number): boolean =>
  !!gossip && gossip.first <= lsn && lsn <= gossip.last;

function drawPlainRecord(pen: Pen, node: LogNode, lsn: number, mark: RecordMark, at: Rect): void {
  const isCopied = mark === 'earlier' && isGossiped(node, lsn);
  const shown = node.rebuild?.applied.includes(lsn) ? 'applied' : isCopied ? 'gossiped' : mark;
  drawRecordMark(pen, `record-${lsn}`, shown, at);
}

function drawWordRecord(pen: Pen, node: LogNode, { place, axis }: LogRow, word: Word, at: Rect) {
  const [lsn, mark] = [axis.lsns[word.index] ?? 0, node.marks?.[word.index] ?? 'none'];
  const name = `record-${lsn}`;
  const isInPage =
    lsn <= (node.diskValue?.lsn ?? 0) && ON_DISK.includes(mark) && !isGossiped(node, lsn);
  if (node.rebuild?.applied.includes(lsn)) drawValueRecord(pen, name, 'applied', word.value, at);
  else if (isInPage && lsn !== axis.stayingLsn) drawAbsorbed(pen, name, node, at);
  // The word is in the lane, on its way to this place.
  else if (mark === 'queued' && hasWordLane(place)) drawRecordMark(pen, name, mark, at);
  else drawValueRecord(pen, name, mark, word.value, at);
}

export function drawRecords(pen: Pen, node: LogNode, row: LogRow): void {
  const { place, axis, layout } = row;
  const { marks, scl = null, gossip, merge } = node;
  const { record } = place;
  if (gossip) drawGossipFrame(pen, gossip, row);
  marks?.forEach((mark, k) => {
    const [lsn, at] = [axis.lsns[k] ?? 0, recordAt(row, k)];
    const opacity = columnOpacity(axis, layout, k);
    if (mark === 'none' || opacity === 0) return;
    const isUnacked = mark === 'queued' || mark === 'beyond gap';
    const ink = redoPen(pen, isUnacked && k < (axis.durableCount ?? 0));
    const word = wordAt(axis, k);
    if (place.valuePage && merge && isMerging(merge, axis, k)) return;
    ink.withOwner(pen.owner, opacity, () => {
      if (k === axis.countIndex) drawCount(ink, node, row, at);
      else if (word) drawWordRecord(ink, node, row, word, at);
      else drawPlainRecord(ink, node, lsn, mark, besideValue({ ...at, ...record }, mark, axis));
    });
  });
  drawMissingLabel(pen, node, row);
  if (scl === null) return;
  const x = Math.max(layout.columns.left, boundaryX(axis, layout, scl) - layout.columns.pitch / 2);
  drawSclUnderLog(pen, x, place);
}

type Gossip = NonNullable<NodeModel['gossip']>;

/** Frames the columns that gossip copies, in the log of its sender and of its receiver. */
function drawGossipFrame(pen: Pen, { first, last }: Gossip, row: LogRow): void {
  const { place, axis, layout } = row;
  const { logY, record } = place;
  const [left, right] = [boundaryX(axis, layout, first - 1), boundaryX(axis, layout, last)];
  if (right - left < record.w) return;
  const box = rect(left, logY - record.h / 2 - 2, right - left, record.h + 4);
  pen.rect('gossip-tint', 'mark', box, 5, { fill: pen.colors.gossip, alpha: 0.12 });
  pen.rect('gossip-frame', 'mark', box, 5, { stroke: pen.colors.gossipStroke, width: 1.5 });
}
