import type { Note } from '../../../analysis/cluster-model/model.ts';
import type { MysqlRecording, MysqlState, Side } from '../../../analysis/failover/model.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { DASH, drawPageIcon, PAGE_ASPECT, textColor } from '../cluster/marks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawBand, drawPlate } from './band.ts';
import type { FailoverLayout } from './layout.ts';
import { brickCount, brickSize, drawBricks, drawPile, pileBounds } from './pile.ts';
import { mysqlText } from './side-text.ts';
import { BURST_TRIP_US, drawBrickAt, drawWire, flowPoints, wireBetween } from './wires.ts';

const REPLAY_TRIP_US = 900_000;
const PAGE_ICONS = 8;

function wiresOf({ mysql: { writer, storage, target }, disk }: FailoverLayout) {
  const pagesY = Math.round(center(disk.pages).y);
  const logY = Math.round(bottom(disk.log) - disk.log.h * 0.25);
  return {
    flush: wireBetween(writer, storage, pagesY),
    redo: wireBetween(writer, storage, logY),
    replay: wireBetween(storage, target, logY),
    writeBack: wireBetween(target, storage, pagesY),
  };
}

function pileFigure({ state: { pile, target }, recording }: Side<MysqlRecording>): Note {
  const size = (records: number): string => formatRedo(records * recording.recordBytes);
  const left = size(pile.records);
  if (target.status === 'open')
    return { wordings: [`${size(pile.replayed)} replayed`], tone: 'plain' };
  if (target.status === 'recovering')
    return { wordings: [`${left} left to replay`, `${left} left`], tone: 'fail' };
  return {
    wordings: [`${left} that no page has yet`, `${left} in no page`, left],
    tone: 'ack',
  };
}

function drawPages(pen: Pen, layout: FailoverLayout, { isFlushing }: MysqlState): void {
  const { pages } = layout.disk;
  const { pageStroke, pageText, muted } = pen.colors;
  const h = pages.h - (pages.h > 20 ? 7 : 3);
  const pitchPx = h * PAGE_ASPECT + layout.px(5);
  const count = Math.min(PAGE_ICONS, Math.floor((pages.w * 0.45) / pitchPx));
  for (let k = 0; k < count; k++) {
    const at = { x: pages.x + k * pitchPx + (h * PAGE_ASPECT) / 2, y: center(pages).y };
    drawPageIcon(pen, `page-${k}`, at, h, { stroke: pageStroke, isSolid: isFlushing });
  }
  const wordings = isFlushing
    ? ['checkpoint: the primary writes pages', 'checkpoint']
    : ['pages change only when MySQL writes them', 'pages, written by MySQL', 'pages'];
  const style = {
    face: layout.face(13, isFlushing ? 650 : 500),
    fill: isFlushing ? pageText : muted,
  };
  drawLabel(pen, 'pages', wordings, after(pages, count * pitchPx + 3), style);
}

/** Draws the log's free space, and returns the width of its label if that is on the figure's line. */
function drawCapacity(
  pen: Pen,
  layout: FailoverLayout,
  { state, recording }: Side<MysqlRecording>,
): number {
  const { disk, grid, face } = layout;
  const { colors } = pen;
  const [capacity, isFull] = [state.pile.capacity ?? 0, state.stalledWrites > 0];
  const used = brickCount(state.pile.records + state.pile.replayed, grid);
  drawBricks(pen, 'free', disk.log, grid, [used, brickCount(capacity, grid)], colors.zone);
  const bounds = pileBounds(disk.log, grid, capacity);
  const lid = isFull
    ? { stroke: colors.failStroke, width: 2 }
    : { stroke: colors.lineStrong, width: 1, dash: DASH };
  const lidY = Math.round(bounds.y) - 0.5;
  pen.lines('lid', 'ruler', [bounds.x, lidY, right(bounds) - 2, lidY], lid);
  const isOnFigureLine = bounds.y - bottom(disk.figure) < disk.figure.h * 0.7;
  const line: Rect = isOnFigureLine ? disk.figure : { ...disk.figure, y: bounds.y - disk.figure.h };
  const size = formatRedo(recording.logBytes);
  const wordings = isFull ? [`the ${size} log is full`, 'log full'] : [`${size} log`];
  const fill = isFull ? colors.failText : colors.muted;
  const style = { face: face(13, 600), fill, align: 'right' } as const;
  const widthPx = drawLabel(pen, 'capacity', wordings, line, style);
  return isOnFigureLine ? widthPx : 0;
}

function drawDisk(pen: Pen, layout: FailoverLayout, side: Side<MysqlRecording>): void {
  const { disk, grid, face, px, isNarrow } = layout;
  const { box, log, figure } = disk;
  drawPlate(pen, box, 'node');
  drawPages(pen, layout, side.state);
  const takenPx = drawCapacity(pen, layout, side);
  drawPile(pen, log, grid, side.state.pile);
  const { wordings, tone } = pileFigure(side);
  const style = { face: face(figure.h < 20 ? 12 : 18, 700), fill: textColor(pen.colors, tone) };
  drawLabel(pen, 'figure', wordings, { ...figure, w: figure.w - takenPx - 6 }, style);
  const name = rect(box.x + px(8), bottom(log) - 16, log.x - box.x - px(8), 16);
  if (!isNarrow)
    drawLabel(pen, 'log', ['log'], name, { face: face(14, 700), fill: pen.colors.text });
}

/** Writes that wait for space in the log queue up above their wire. */
function drawQueue(pen: Pen, layout: FailoverLayout, count: number): void {
  const { grid, disk } = layout;
  const [from, to] = wiresOf(layout).redo;
  const area = rect(from.x + 3, bottom(disk.figure), to.x - from.x - 4, 0);
  const queue = { ...area, h: from.y - 6 - area.y };
  const shown = Math.min(
    count,
    Math.floor(queue.w / grid.pitchX) * Math.floor(queue.h / grid.pitchY),
  );
  drawBricks(pen, 'queue', queue, grid, [0, shown], pen.colors.redo);
}

function drawWires(pen: Pen, layout: FailoverLayout, state: MysqlState): void {
  const { colors } = pen;
  const { writer, target, isFlushing, stalledWrites } = state;
  const wires = wiresOf(layout);
  const pages = { stroke: colors.pageStroke, fill: colors.pageText, below: ['pages'] };
  if (writer.status === 'open') {
    drawWire(pen, layout, 'flush', wires.flush, { ...pages, width: isFlushing ? 3 : 1.25 });
    const redo =
      stalledWrites > 0
        ? { stroke: colors.failStroke, fill: colors.failText, below: ['must wait', 'wait'] }
        : { stroke: colors.ackStroke, fill: colors.ackText, below: ['redo'] };
    drawWire(pen, layout, 'redo', wires.redo, redo);
    drawQueue(pen, layout, stalledWrites);
  } else {
    const points = [...wires.flush, ...wires.redo].flatMap(({ x, y }) => [x, y]);
    pen.lines('broken', 'edge', points, { stroke: colors.wire, width: 1.25, dash: [3, 4] });
  }
  if (target.status !== 'recovering' && target.status !== 'open') return;
  const below = ['every record, in order', 'every record', 'redo'];
  drawWire(pen, layout, 'replay', wires.replay, {
    stroke: colors.ackStroke,
    fill: colors.ackText,
    below,
  });
  if (target.status === 'open') drawWire(pen, layout, 'write-back', wires.writeBack, pages);
}

export function drawMysql(pen: Pen, layout: FailoverLayout, side: Side<MysqlRecording>): void {
  drawWires(pen, layout, side.state);
  drawBand(pen, layout.mysql, side.state, mysqlText(side), layout);
  pen.withOwner('disk', 1, () => drawDisk(pen, layout, side));
}

/** Draws redo on its way to the disk during the burst, or to the standby during its replay. */
export function drawMysqlFlow(
  pen: Pen,
  layout: FailoverLayout,
  state: MysqlState,
  timeUs: number,
): void {
  const { redo, ack } = pen.colors;
  const wires = wiresOf(layout);
  const isReplay = state.target.status === 'recovering';
  if (state.stalledWrites > 0) return;
  const trips = timeUs / (isReplay ? REPLAY_TRIP_US : BURST_TRIP_US);
  const spacingPx = brickSize(layout.grid).w * 3;
  flowPoints(isReplay ? wires.replay : wires.redo, trips, spacingPx).forEach((at, k) => {
    drawBrickAt(pen, `log-${k}`, layout, at, isReplay ? ack : redo);
  });
}
