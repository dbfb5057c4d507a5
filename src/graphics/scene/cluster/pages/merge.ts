/** Draws a page on disk that absorbs its records. They slide into it together, the oldest first. */
import { max } from 'd3-array';
import type { PageMerge, StoredValue } from '../../../../analysis/cluster/value-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { type Axis, columnOpacity, wordAt } from '../columns/axis.ts';
import { drawRecordMark } from '../marks.ts';
import { countedLsns, drawOlderRecords, isMerging, recordAt } from '../records.ts';
import { drawValuePage, drawValueRecord } from '../values/word.ts';
import { type PageRow, progressIn } from './row.ts';

/** Draws what is still outside the page of the record in column `k`. Only a whole one has its text. */
function drawOutside(
  pen: Pen,
  diskValue: StoredValue,
  axis: Axis,
  k: number,
  at: Rect,
  isWhole: boolean,
): void {
  const [name, word] = [`record-${axis.lsns[k]}`, wordAt(axis, k)];
  if (!word && k !== axis.countIndex) drawRecordMark(pen, name, 'earlier', at);
  else if (!isWhole)
    drawRecordMark(pen.recolored({ ack: pen.colors.ackTint }), name, 'durable', at);
  else if (word) drawValueRecord(pen, name, 'earlier', word.value, at);
  else drawOlderRecords(pen, countedLsns({ diskValue }, axis, k).length, at, false);
}

export function drawMerge(pen: Pen, merge: PageMerge, diskValue: StoredValue, row: PageRow): void {
  const { page, axis, layout, display } = row;
  const moving = axis.lsns.flatMap((lsn, k) =>
    isMerging(merge, axis, k) && columnOpacity(axis, layout, k) > 0
      ? { k, lsn, at: recordAt(row, k) }
      : [],
  );
  const lengthPx = max(moving, ({ at }) => at.x + at.w / 2 - right(page)) ?? 0;
  const shiftPx = lengthPx * progressIn(merge.span, display);
  let absorbedLsn = 0;
  for (const { k, lsn, at } of moving) {
    const endX = at.x + at.w / 2 - shiftPx;
    const w = Math.min(at.w, endX - right(page));
    if (w < at.w / 2) absorbedLsn = lsn;
    if (w >= 2)
      drawOutside(pen, diskValue, axis, k, { ...at, x: endX - w / 2, w }, w >= at.w * 0.8);
  }
  const { value = diskValue.value } =
    merge.records.findLast(({ lsn, value }) => lsn <= absorbedLsn && value !== undefined) ?? {};
  drawValuePage(pen, 'page', { ...diskValue, value }, page, pen.colors.ackStroke);
}
