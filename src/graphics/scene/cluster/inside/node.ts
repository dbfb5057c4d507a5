/** Draws an opened storage node: its memory, its log, and the records and versions of a few pages. */

import type { NodeInterior } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import { formatCount } from '../../../../text/format.ts';
import { bottom, center, rect, rectAround, right } from '../../drawing/geometry.ts';
import { drawIcon } from '../../drawing/icons.ts';
import type { Pen } from '../../drawing/pen.ts';
import {
  drawChevron,
  drawPageIcon,
  drawRecordMark,
  isDurableIn,
  PAGE_ASPECT,
  redoPen,
} from '../marks.ts';
import { drawValuePage } from '../values/word.ts';
import { describeNode } from './describe.ts';
import type { InteriorDrawing, InteriorFrame } from './frame.ts';
import { countInView, drawEarlierRecords } from './log-columns.ts';
import { type LaneLayout, layoutNode, type NodeDrawing, type NodeLayout } from './node-layout.ts';
import { drawCoalescing, drawRowPage, drawRowRecord } from './node-row-values.ts';
import { drawStepMotion, drawSteps, stepColor } from './node-steps.ts';
import {
  drawArrow,
  drawTier,
  Labels,
  labelTier,
  pageName,
  pageTarget,
  putHeadline,
  SMALL_FONT,
  STRONG_FONT,
} from './parts.ts';

/** Returns the pen for the record in a column. The followed row's record may be in none. */
const columnPen = ({ pen, log, node: { row } }: NodeDrawing, k: number): Pen =>
  redoPen(pen, isDurableIn(log, (log.columns[k] ?? row?.queued ?? row?.logged)?.lsn));

function drawMemory(drawing: NodeDrawing): void {
  const { pen, labels, node, memory, xs, word, markH, endX, logY } = drawing;
  const { y } = center(memory);
  const path = [Math.min(memory.x + 104, endX), y, endX, y, endX, logY];
  pen.poly('queue', 'edge', path, { stroke: pen.colors.record, width: 1.25 });
  const h = Math.min(markH, memory.h - 10);
  const queued = xs.filter((x, k): x is number => x !== null && node.queuedColumns.includes(k));
  for (const x of queued.filter((each) => each !== word?.x)) {
    const ink = columnPen(drawing, xs.indexOf(x));
    drawRecordMark(ink, `queued-${x}`, 'pending', rect(x, y, h / 2, h));
    labels.reserve(rectAround({ x, y }, h / 2, h));
  }
  if (queued.length === 0 && !node.row?.queued && node.queuedCount > 0) {
    const count = [formatCount(node.queuedCount, 'record'), `${node.queuedCount}`];
    labels.put(count, endX - 14, y - 8, {
      face: SMALL_FONT,
      align: 'right',
    });
  }
}

/** The followed row's page comes first, and is wide enough for its value. */
function cacheSlots({ cache, row }: NodeInterior, { memory, endX, wordPageW }: NodeLayout) {
  const h = Math.min(32, memory.h - 8);
  const pitch = Math.max(26, h * PAGE_ASPECT + 6);
  const extra = row?.cached === undefined ? 0 : wordPageW - pitch;
  const count = Math.max(1, Math.floor((right(memory) - endX - 136 - extra) / pitch));
  const pages = cache.toSorted((a, b) => Number(b === row?.page) - Number(a === row?.page));
  return pages.slice(0, count).map((page, k) => {
    const x = right(memory) - 4 - (k + 1) * pitch - extra;
    return { page, box: rect(x, center(memory).y - h / 2, k === 0 ? pitch + extra : pitch, h) };
  });
}

function drawCache(drawing: NodeDrawing): void {
  const { pen, labels, node } = drawing;
  const { row } = node;
  const stroke = pen.colors.pageStroke;
  for (const { page, box } of cacheSlots(node, drawing)) {
    if (page === row?.page && row.cached !== undefined) {
      const cached = { value: row.cached, isChanged: !!row.isUpToDate?.cached, isDurable: true };
      drawValuePage(pen, 'cached-row', cached, box, stroke);
    } else drawPageIcon(pen, `cached-${page}`, center(box), box.h, { stroke });
    labels.reserve(box);
  }
}

function labelCache(drawing: NodeDrawing): void {
  const { labels, node, memory, endX } = drawing;
  const slots = cacheSlots(node, drawing);
  const isOld = node.row?.cached !== undefined && node.row.isUpToDate?.cached === false;
  const names = isOld ? ['page cache: old', 'cache: old', 'old'] : ['page cache', 'cache'];
  const wordings = slots.length > 0 ? names : ['page cache: empty', 'cache: empty'];
  const x = (slots.at(-1)?.box.x ?? right(memory) - 6) - 3;
  labels.put(wordings, x, center(memory).y, {
    face: SMALL_FONT,
    align: 'right',
    within: { ...memory, x: endX },
  });
}

/** A cached value keeps its label, or else it would seem to be in the queue. */
function labelStepsAndCache(drawing: NodeDrawing): void {
  const { node } = drawing;
  const isCacheFirst = node.row?.cached !== undefined && !node.labeledSteps;
  if (isCacheFirst) labelCache(drawing);
  drawSteps(drawing);
  if (!isCacheFirst && !node.segment?.isTail) labelCache(drawing);
}

function drawLog(drawing: NodeDrawing): void {
  const { pen, labels, node, row, log, xs, word, startX, endX, logY, markH } = drawing;
  pen.lines('log', 'ruler', [startX, logY, endX, logY], { stroke: pen.colors.line, width: 1.5 });
  const { lsns, steps: [step = 0] = [] } = node.lastRun ?? {};
  const worked = xs.filter((x, k): x is number => {
    const lsn = log.columns[k]?.lsn ?? 0;
    return x !== null && step > 1 && lsns !== undefined && lsns.first <= lsn && lsn <= lsns.last;
  });
  const [from, to] = [worked[0], worked.at(-1)];
  if (from !== undefined && to !== undefined) {
    const box = rect(from - 11, logY - markH / 2 - 3, to - from + 22, markH + 6);
    pen.rect('worked-on', 'state', box, 6, { fill: stepColor(pen, step), alpha: 0.13 });
  }
  xs.forEach((x, k) => {
    const mark = row.marks?.[k] ?? 'none';
    if (x === null || k === word?.column || mark === 'queued') return;
    if (mark === 'missing' && node.queuedColumns.includes(k)) return;
    const at = rect(x, logY, Math.min(14, markH * 0.6), markH);
    drawRecordMark(columnPen(drawing, k), `record-${k}`, mark, at);
  });
  labels.put(['redo log', 'log'], startX - 6, logY, { align: 'right' });
  if (node.row) drawRowRecord(columnPen(drawing, -1), drawing, node.row);
}

/** Says what the followed write's records are, above the one with its value or after the log. */
function labelRoles({ labels, log, word, headY, logY, endX, disk }: NodeDrawing): void {
  const roles = log.valueRecord?.roles ?? [];
  if (!word || roles.length < 2 || log.columns[word.column]?.lsn !== log.valueRecord?.lsn) return;
  const text = roles.length > 3 ? `${roles.length} records` : roles.join(' + ');
  const style = { face: SMALL_FONT, within: disk };
  if (!labels.put([text], word.x, headY, { ...style, align: 'center' }))
    labels.put([text], endX + 8, logY, style);
}

function drawVersions(
  { pen, labels, node, pagesX, pageH, disk }: NodeDrawing,
  lane: LaneLayout,
): void {
  const { colors } = pen;
  const { y } = center(lane.box);
  const { page, versions, isCorrupt } = lane;
  const pitch = pageH * PAGE_ASPECT + 5;
  const isNew = node.lastRun?.page === page && node.litSteps.includes(5);
  const shown = versions.slice(-2);
  shown.forEach((lsn, k) => {
    const isNewest = k === shown.length - 1;
    const intact = isNewest && node.lastRun?.page === page ? colors.pageStroke : colors.lineStrong;
    const style = { stroke: isCorrupt ? colors.failStroke : intact, isChanged: isNewest && isNew };
    const at = { x: pagesX + (k + 0.5) * pitch, y };
    drawPageIcon(redoPen(pen, true), `version-${page}-${lsn}`, at, pageH, style);
  });
  const x = pagesX + shown.length * pitch + 2;
  const style = { face: SMALL_FONT, within: disk };
  if (isCorrupt) drawIcon(pen, 'warning', Math.min(x + 8, right(disk) - 9), y, 14, colors.failText);
  else if (isNew) labels.put(['new'], x, y, { ...style, fill: colors.pageText });
  else if (versions.length > 2) labels.put([`+${versions.length - 2}`], x, y, style);
}

function drawLaneRecords(drawing: NodeDrawing, lane: LaneLayout, stroke: string): void {
  const { pen, labels, node, xs, word, logY, markH } = drawing;
  const { colors } = pen;
  const { page, isFocus } = lane;
  const { y } = center(lane.box);
  const row = node.row?.page === page ? node.row : null;
  const pinned =
    word?.column === -1 && row?.logged && !row.queued ? [{ ...word, ...row.logged }] : [];
  const inView = lane.records.map((record) => ({ ...record, x: xs[record.column] }));
  for (const { x, column, isMerged } of [...pinned, ...inView]) {
    if (x == null) continue;
    const { redo, redoStroke } = columnPen(drawing, column).colors;
    const [color, outline] = isFocus ? [redo, redoStroke] : [colors.record, colors.record];
    const name = `lane-${page}-${column}`;
    pen.lines(`${name}-drop`, 'edge', [x, logY + markH / 2, x, y], { stroke, alpha: 0.7 });
    const style = isMerged
      ? { fill: colors.card, stroke: color }
      : { fill: color, stroke: outline };
    drawChevron(pen, name, rect(x - 6, y - 6, 12, 12), { ...style, width: 1.25 });
    labels.reserve(rect(x - 6, y - 6, 12, 12));
  }
}

function drawLane(drawing: NodeDrawing, lane: LaneLayout): void {
  const { pen, labels, node, startX, endX, pagesX, disk } = drawing;
  const { colors } = pen;
  const { page, isFocus, waitingCount } = lane;
  const { y } = center(lane.box);
  const stroke = isFocus ? colors.lineStrong : colors.line;
  drawArrow(pen, `lane-${page}`, [startX - 4, y, endX, y], { stroke, width: isFocus ? 2 : 1.25 });
  drawLaneRecords(drawing, lane, stroke);
  const name = isFocus ? { face: STRONG_FONT, fill: colors.text } : {};
  labels.put(pageName({ no: page, kind: lane.kind }), pagesX - 6, y, {
    ...name,
    align: 'right',
    within: disk,
  });
  if (node.row?.page === page && !lane.isCorrupt) drawRowPage(drawing, lane, node.row);
  else drawVersions(drawing, lane);
  if (waitingCount > 0)
    labels.put([`${waitingCount} to apply`], endX + 8, y, { face: SMALL_FONT, within: disk });
}

/** The log shows the records of all the node's segments, but the pages are those of one. */
function drawSegments({ pen, labels, node, row, log, xs, disk, footerY }: NodeDrawing): void {
  const { segment, recordCount } = node;
  if (footerY === null || !segment) return;
  const groups = row.segments.map(({ group }) => group);
  const hasOthers = groups.length > 1;
  const named = `${hasOthers ? 'groups' : 'group'} ${groups.join(', ')}`;
  const names = segment.isOnlyGroup
    ? ['redo log']
    : [`protection ${named}`, named, formatCount(groups.length, 'copy', 'copies')];
  const { shown, earlier } = countInView(node, row, xs);
  const all = formatCount(recordCount, 'record');
  const isPart = log.lsnsPerColumn === 1 && shown > 0 && shown < recordCount;
  const part = `${earlier + shown === recordCount ? 'the latest' : 'showing'} ${shown} of ${all}`;
  const wordings = names.map((name) => `${name}: ${isPart ? part : all}`);
  labels.put(wordings, disk.x + 10, footerY, { face: SMALL_FONT, within: disk });
  if (!hasOthers || segment.isTail) return;
  const style = { face: SMALL_FONT, fill: pen.colors.faint, align: 'right' } as const;
  labels.put([`pages of group ${segment.group}`], right(disk) - 10, footerY, style);
}

function drawNode(drawing: NodeDrawing): void {
  const { pen, labels, node, memory, disk, headY, logY } = drawing;
  const { state, segment, lastRun } = node;
  const failure = { fill: pen.colors.failText, align: 'center' } as const;
  drawTier(pen, 'memory', memory, state !== 'running');
  drawTier(pen, 'disk', disk, state === 'destroyed');
  labelTier(labels, 'memory', memory, center(memory).y);
  labelTier(labels, 'disk', disk, headY);
  const { x, y } = center(disk);
  if (state !== 'running')
    labels.put(['everything here was lost', 'lost'], x + 30, center(memory).y, failure);
  if (state === 'destroyed') labels.put(['the disk was destroyed'], x, y, failure);
  else if (!segment) labels.put(['no copies yet'], x, y, { align: 'center' });
  if (!segment) return;
  if (state === 'running') {
    drawMemory(drawing);
    drawCache(drawing);
    labelStepsAndCache(drawing);
  }
  drawLog(drawing);
  for (const lane of drawing.lanes.toSorted((a, b) => Number(a.isFocus) - Number(b.isFocus)))
    drawLane(drawing, lane);
  if (segment.isTail) {
    const wordings = ['A tail segment stores the log, but no pages.', 'log only: no pages'];
    labels.put(wordings, x, (logY + bottom(disk)) / 2 + 8, { align: 'center' });
  }
  drawEarlierRecords(labels, node, drawing.row, drawing.xs, {
    onLog: { x: drawing.startX + (drawing.word ? drawing.word.w + 8 : 0), y: logY },
    besideLog: { x: Math.max(drawing.startX, disk.x + 86), y: headY },
  });
  drawSegments(drawing);
  labelRoles(drawing);
  if (lastRun)
    putHeadline(labels, lastRun.wordings, { fill: stepColor(pen, lastRun.steps[0] ?? 0) });
}

export function layoutNodeInterior(
  node: NodeInterior,
  row: NodeModel,
  log: LogModel,
  frame: InteriorFrame,
): InteriorDrawing {
  const layout = layoutNode(node, frame, log);
  return {
    draw: (pen) => drawNode({ ...layout, pen, labels: new Labels(pen, frame), node, row, log }),
    drawMotion: (pen, display) => {
      drawStepMotion(pen, display, node, layout, log);
      drawCoalescing(pen, display, node, layout);
    },
    targets: [
      ...cacheSlots(node, layout).map(({ page, box }) =>
        pageTarget(row.id, page, box, ' in the page cache'),
      ),
      ...layout.lanes.map(({ page, box }) => pageTarget(row.id, page, box)),
    ],
    boxes: Object.fromEntries(layout.lanes.map(({ page, box }) => [`page:${page}`, box])),
    description: describeNode(row, node),
  };
}
