/** Draws a page of an opened node beside a list of its redo records, each with its row and value. */
import type { RecordListInterior } from '../../../../analysis/cluster/interior-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { drawRecordMark, redoPen } from '../marks.ts';
import type { InteriorDrawing, InteriorFrame } from './frame.ts';
import {
  changeText,
  drawSheet,
  drawTier,
  Labels,
  labelTier,
  layoutSheet,
  mono,
  pageName,
  putHeadline,
  STRONG_FONT,
} from './parts.ts';

const HEAD_PX = 24;
const MAX_ROW_PX = 32;

function drawList(pen: Pen, { records }: RecordListInterior, box: Rect): void {
  const { colors } = pen;
  const rowPx = Math.min(MAX_ROW_PX, box.h / records.length);
  const face = mono(box.w >= 260 && rowPx >= 20 ? 14 : 12);
  const markH = Math.min(20, rowPx - 4);
  records.forEach(({ lsn, state, ...change }, k) => {
    const text = changeText(change);
    const row = rect(box.x, box.y + k * rowPx, box.w, rowPx);
    const { y } = center(row);
    if (state === 'applied')
      pen.rect(`applied-${lsn}`, 'state', row, 0, { fill: colors.redo, alpha: 0.2 });
    const mark = state === 'later' ? 'beyond gap' : 'pending';
    drawRecordMark(pen, `lsn-${lsn}`, mark, rect(row.x + 9, y, markH * 0.6, markH));
    const fill = state === 'later' ? colors.muted : colors.text;
    pen.label(`change-${lsn}`, `${lsn}: ${text}`, row.x + 21, y, { face, fill });
  });
  const laterAt = records.findIndex(({ state }) => state === 'later');
  if (laterAt < 0) return;
  const y = box.y + laterAt * rowPx;
  pen.lines('read-point', 'mark', [box.x, y, right(box), y], {
    stroke: colors.pageStroke,
    width: 2,
  });
}

function draw(pen: Pen, list: RecordListInterior, frame: InteriorFrame): void {
  const { colors } = pen;
  const { stored, built, records, readPoint } = list;
  const { body } = frame;
  const labels = new Labels(pen, frame);
  const sheetW = clamp(Math.round(body.w * 0.22), 116, 170);
  const sheetAt = (x: number) =>
    layoutSheet(
      rect(x + 6, body.y + HEAD_PX, sheetW, body.h - HEAD_PX - 5),
      stored.lines,
      records.map(({ lineId }) => lineId),
    );
  // A narrow node has space for one version, so the one in memory replaces the stored one.
  const hasBoth = body.w >= 2 * sheetW + 260;
  const memory = { ...body, x: right(body) - sheetW - 12, w: sheetW + 12 };
  const hasMemory = hasBoth || built !== null;
  const disk = hasMemory ? { ...body, w: body.w - memory.w - 6 } : body;
  const headY = body.y + HEAD_PX / 2 + 1;
  drawTier(pen, 'disk', disk);
  labelTier(labels, 'disk', disk, headY);
  if (hasMemory) {
    drawTier(pen, 'memory', memory);
    labelTier(labels, 'memory', memory, headY);
    drawSheet(pen, labels, 'built', sheetAt(memory.x), built, {
      title: [built ? `at LSN ${built.lsn}` : 'not built yet'],
      stroke: built ? colors.pageText : colors.muted,
      changedIds: records.flatMap(({ state, lineId }) => (state === 'applied' ? [lineId] : [])),
    });
  }
  const hasStored = hasBoth || !built;
  if (hasStored)
    drawSheet(pen, labels, 'stored', sheetAt(body.x), stored, {
      title: [`old page, LSN ${stored.lsn}`, 'old page'],
      stroke: colors.muted,
    });
  const [x, y] = [body.x + (hasStored ? memory.w + 6 : 6), body.y + HEAD_PX];
  const box = rect(x, y, right(disk) - x - 6, bottom(body) - y - 3);
  labels.put(['redo records, by LSN', 'redo records'], right(box), headY, { align: 'right' });
  drawList(pen, list, box);
  const point = `read point ${readPoint}`;
  putHeadline(labels, [`${pageName(stored)[0]}, ${point}`, point], {
    face: STRONG_FONT,
    fill: colors.pageText,
  });
}

/** The screen that shows the list also gives it as text, so it needs no description. */
export const layoutRecordList = (
  list: RecordListInterior,
  frame: InteriorFrame,
): InteriorDrawing => ({
  draw: (pen) => draw(redoPen(pen, true), list, frame),
  drawMotion: () => {},
  targets: [],
  boxes: {},
  description: '',
});
