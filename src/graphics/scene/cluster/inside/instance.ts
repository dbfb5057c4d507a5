/** Draws an opened instance: its buffer cache at the left, and its redo records at the right. */

import type { InstanceInterior } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import { isolateWord, SQL_STRING } from '../../../../text/word.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen, truncateToWidth } from '../../drawing/pen.ts';
import type { FrameDisplay } from '../display.ts';
import { drawPageIcon, drawRecordMark, isDurableIn, redoPen } from '../marks.ts';
import { drawValueRecord } from '../values/word.ts';
import { describeInstance } from './describe.ts';
import type { InteriorDrawing, InteriorFrame } from './frame.ts';
import {
  backTarget,
  drawArrow,
  drawBackButton,
  drawPulse,
  drawSheet,
  drawTier,
  Labels,
  labelTier,
  layoutSheet,
  mono,
  pageName,
  pageTarget,
  progressSince,
  rowBox,
  SMALL_FONT,
  STRONG_FONT,
} from './parts.ts';

const MARKS = {
  pending: 'pending',
  durable: 'durable',
  waiting: 'queued',
  applied: 'pending',
  skipped: 'collected',
} as const;

const LINE_PX = 20;

function layoutRecords(
  { records, isWriter }: InstanceInterior,
  { body, countBox }: InteriorFrame,
  log: LogModel,
) {
  const w = clamp(body.w * 0.38, 126, 160);
  const below = countBox ? bottom(body) - bottom(countBox) : body.h;
  const isBeside = countBox !== null && below < 3 * LINE_PX;
  const x = isBeside
    ? countBox.x - 92
    : Math.min(right(body) - (isWriter ? 104 : w), countBox?.x ?? Infinity);
  const h = isBeside ? body.h : below;
  const area = rect(x, bottom(body) - h, (isBeside ? countBox.x : right(body)) - x, h);
  const count = Math.floor(h / LINE_PX) - 1;
  // The record of the changed row is the last one to be left out.
  const changed = records.findLastIndex(
    ({ lineId, value }) => lineId !== null || value !== undefined,
  );
  const first = Math.max(0, Math.min(records.length - count, changed < 0 ? Infinity : changed));
  const pitch = Math.min(28, (h - LINE_PX) / Math.max(1, Math.min(count, records.length)));
  const placed = records.slice(first, first + count).map((record, k) => ({
    ...record,
    isDurable: !['pending', 'waiting'].includes(record.state) && isDurableIn(log, record.lsn),
    hasLsn: !log.hidesLsns,
    x: x + 16,
    y: area.y + LINE_PX + (k + 0.5) * pitch,
  }));
  return { area, placed };
}

function layoutInstance(instance: InstanceInterior, frame: InteriorFrame, log: LogModel) {
  const { body } = frame;
  const { page, cache } = instance;
  const { area, placed } = layoutRecords(instance, frame, log);
  const memory = { ...body, w: area.x - body.x - 10 };
  const [headH, footH] = body.h < 150 ? [22, 18] : [28, 26];
  const sheetW = clamp(memory.w * 0.55, Math.min(112, memory.w - 24), 150);
  const room = rect(right(memory) - sheetW - 16, body.y + headH, sheetW, body.h - headH - footH);
  const sheet = layoutSheet(
    room,
    page?.lines ?? [],
    placed.map(({ lineId }) => lineId),
    instance.row?.key,
  );
  const cell = body.h >= 280 ? { w: 38, h: 44 } : { w: 26, h: 30 };
  const columns = Math.floor((room.x - memory.x - 12) / cell.w);
  const capacity = Math.max(0, columns) * Math.floor(room.h / cell.h);
  const others = cache.filter((each) => each.page !== page?.no);
  const kept = others
    .toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged))
    .slice(0, capacity);
  const cells = others
    .filter((each) => kept.includes(each))
    .map((each, k) => {
      const [column, line] = [k % columns, Math.floor(k / columns)];
      return {
        ...each,
        box: rect(memory.x + 7 + column * cell.w, room.y + line * cell.h, cell.w, cell.h),
      };
    });
  const footer = { x: memory.x + 16, y: bottom(memory) - footH / 2 };
  return { area, placed, memory, sheet, cells, footer, headY: body.y + headH / 2 + 1 };
}

type InstanceLayout = ReturnType<typeof layoutInstance>;

type PlacedRecord = InstanceLayout['placed'][number];

function recordWordings({ lsn, name, state, value, hasLsn }: PlacedRecord, isWriter: boolean) {
  if (isWriter && !hasLsn) return [name];
  if (value !== undefined) return isWriter ? [`${lsn} ${name}`, `${lsn}`, name] : [state];
  if (isWriter) return [`${lsn} ${name}`, name];
  const reason = state === 'skipped' ? [`${name}: skipped, not cached`] : [];
  return [...reason, `${name}: ${state}`, state];
}

/** Returns the width that the record takes. */
function drawRecord(pen: Pen, { lsn, x, y, state, value }: PlacedRecord, wordW: number): number {
  const w = value === undefined ? 10 : wordW;
  const [name, at] = [`record-${lsn}`, rect(x - 5 + w / 2, y, w, 17)];
  if (value === undefined) drawRecordMark(pen, name, MARKS[state], at);
  else drawValueRecord(pen, name, state === 'skipped' ? 'earlier' : MARKS[state], value, at);
  return w;
}

function drawRecords(labels: Labels, layout: InstanceLayout, { isWriter }: InstanceInterior) {
  const { pen } = labels;
  const { colors } = pen;
  const { area, placed, sheet } = layout;
  const titles = isWriter
    ? ['redo records', 'redo']
    : ['redo from the writer', 'redo received', 'redo'];
  const fill = placed.length > 0 ? colors.text : colors.muted;
  labels.put(titles, area.x + 8, area.y + 11, { face: STRONG_FONT, fill, within: area });
  if (placed.length === 0)
    labels.put(['none lately'], area.x + 8, area.y + 30, { face: SMALL_FONT, within: area });
  const wordW = clamp(area.w - 78, 48, 80);
  for (const record of placed) {
    const { lsn, x, y, lineId } = record;
    const ink = redoPen(pen, record.isDurable);
    const w = drawRecord(ink, record, wordW);
    const row = rowBox(sheet, lineId);
    const style = { face: font(isWriter ? 13 : 12), fill: row ? colors.text : colors.muted };
    labels.put(recordWordings(record, isWriter), x + w + 1, y, {
      ...style,
      within: { ...area, w: area.w + 4 },
    });
    if (!row) continue;
    // The writer turns a change into a record, and a replica turns a record into a change.
    const corners = [
      [right(row) + 2, center(row).y],
      [area.x - 14, center(row).y],
      [area.x - 14, y],
      [x - 8, y],
    ];
    const points = (isWriter ? corners : corners.toReversed()).flat();
    drawArrow(pen, `change-${lsn}`, points, { stroke: ink.colors.redo, width: 2 });
  }
}

function drawCache(pen: Pen, labels: Labels, layout: InstanceLayout, instance: InstanceInterior) {
  const { colors } = pen;
  const { memory, sheet, cells, footer, placed } = layout;
  const { page, absentPage, cache, capacity, evicted } = instance;
  for (const { page: no, box, isChanged } of cells)
    drawPageIcon(pen, `cached-${no}`, center(box), box.h * 0.82, {
      stroke: colors.lineStrong,
      isChanged,
    });
  const isDurable = placed.every((record) => record.lineId === null || record.isDurable);
  if (page)
    drawSheet(redoPen(pen, isDurable), labels, 'page', sheet, page, {
      title: pageName(page),
      stroke: colors.pageText,
      changedIds: placed.map(({ lineId }) => lineId),
      pinnedId: instance.row?.key ?? null,
    });
  else if (absentPage !== null) {
    drawSheet(pen, labels, 'page', sheet, null, {
      title: [`page ${absentPage}`],
      stroke: colors.muted,
    });
    const { x, y } = center(sheet.box);
    labels.put(['not cached'], x, y + 8, { align: 'center' });
  }
  const style = { face: SMALL_FONT, within: memory };
  if (!evicted) {
    labels.put([`${cache.length} of ${capacity} pages`], footer.x - 6, footer.y, style);
    return;
  }
  drawPageIcon(pen, 'evicted', footer, 14, { stroke: colors.lineStrong, isAwaited: true });
  const wordings = [
    `evicted page ${evicted.page}: no write needed`,
    `evicted ${evicted.page}: no write`,
    'evicted, no write',
  ];
  labels.put(wordings, footer.x + 12, footer.y, style);
}

function drawInstance(labels: Labels, layout: InstanceLayout, instance: InstanceInterior) {
  const { memory, headY } = layout;
  const { pen, frame } = labels;
  const { header } = frame;
  drawTier(pen, 'memory', memory, !instance.hasCache);
  const names =
    instance.hasCache && !instance.isRunning
      ? ['buffer cache: survives the restart', 'keeps its cache', 'kept']
      : ['buffer cache: in memory only', 'cache: in memory only', 'in memory', 'memory'];
  labelTier(labels, 'memory', memory, headY, names);
  if (!instance.hasCache) {
    const { x, y } = center(memory);
    const style = { fill: pen.colors.failText, align: 'center', within: memory } as const;
    labels.put(['everything here was lost', 'lost'], x, y, style);
    return;
  }
  drawCache(pen, labels, layout, instance);
  drawRecords(labels, layout, instance);
  if (instance.isPageChosen) drawBackButton(labels);
  else if (instance.statement) {
    const face = mono(12);
    const sql = instance.statement.replace(SQL_STRING, (_, text) => `'${isolateWord(text)}'`);
    // A statement keeps its beginning, although it contains the changed value.
    const text = truncateToWidth(sql, face.font, header.w - 12, pen.measure);
    pen.label('statement', text, header.x + 4, center(header).y, { face });
  }
}

/** Rings the records that have just been handled. An evicted page fades where it is. */
function drawMotion(
  pen: Pen,
  display: FrameDisplay,
  layout: InstanceLayout,
  { evicted }: InstanceInterior,
) {
  for (const record of layout.placed) {
    const t = progressSince(record.atUs, display);
    if (t !== null)
      drawPulse(pen, `pulse-${record.lsn}`, record, t, redoPen(pen, record.isDurable).colors.redo);
  }
  const t = evicted && progressSince(evicted.atUs, display);
  if (t === null) return;
  pen.withOwner(pen.owner, 1 - t, () =>
    drawPageIcon(pen, 'evicting', layout.footer, 22 - 8 * t, { stroke: pen.colors.pageStroke }),
  );
}

export function layoutInstanceInterior(
  id: string,
  instance: InstanceInterior,
  frame: InteriorFrame,
  log: LogModel,
): InteriorDrawing {
  const layout = layoutInstance(instance, frame, log);
  const { page, isPageChosen } = instance;
  return {
    draw: (pen) => drawInstance(new Labels(pen, frame), layout, instance),
    drawMotion: (pen, display) => drawMotion(pen, display, layout, instance),
    targets: [
      ...(isPageChosen ? [backTarget(id, frame)] : []),
      ...(page && !isPageChosen ? [pageTarget(id, page.no, layout.sheet.box)] : []),
      ...layout.cells.map(({ page, box }) => pageTarget(id, page, box)),
    ],
    boxes: page ? { [`page:${page.no}`]: layout.sheet.box } : {},
    description: describeInstance(id, instance),
  };
}
