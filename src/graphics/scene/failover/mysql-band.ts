import type { Note } from '../../../analysis/cluster/model.ts';
import type { MysqlRecording, MysqlState, Side } from '../../../analysis/failover/model.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { drawPageIcon, fitText, PAGE_ASPECT, textColor } from '../cluster/marks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import { bottom, center, insetRect, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { brickCount, brickSize, drawBricks, drawPile } from '../drawing/pile.ts';
import { blend } from '../theme/color.ts';
import { drawBand, drawPlate } from './band.ts';
import type { FailoverLayout } from './layout.ts';
import { isWaiting, mysqlText } from './side-text.ts';
import { BURST_TRIP_US, drawBrickAt, drawWire, flowPoints, wireBetween } from './wires.ts';

const REPLAY_TRIP_US = 900_000;
const PAGE_ICONS = 6;

function wiresOf({ mysql: { writer, storage, target }, disk }: FailoverLayout) {
  const pagesY = Math.round(center(disk.pages).y);
  const logY = Math.round(bottom(disk.logSpace) - disk.logSpace.h * 0.25);
  return {
    flush: wireBetween(writer, storage, pagesY),
    redo: wireBetween(writer, storage, logY),
    replay: wireBetween(storage, target, logY),
    writeBack: wireBetween(target, storage, pagesY),
  };
}

/** The wordings follow the size. */
function pileFigure(state: MysqlState): Note & { readonly records: number } {
  const { pile, target } = state;
  const { records, replayed } = pile;
  if (target.status === 'open')
    return { records: replayed, wordings: [' replayed'], tone: 'plain' };
  if (isWaiting(state)) return { records, wordings: [' to replay', ''], tone: 'fail' };
  if (target.status === 'recovering')
    return { records, wordings: [' left to replay', ' left', ''], tone: 'fail' };
  return {
    records,
    wordings: [' that no page has yet', ' not in pages', ' of redo', ''],
    tone: 'ack',
  };
}

function drawPages(pen: Pen, layout: FailoverLayout, { isFlushing }: MysqlState): void {
  const { pages } = layout.disk;
  const { pageStroke, pageText } = pen.colors;
  const h = pages.h - (pages.h > 20 ? 7 : 3);
  const pitchPx = h * PAGE_ASPECT + layout.px(5);
  const count = Math.min(PAGE_ICONS, Math.floor((pages.w * 0.45) / pitchPx));
  for (let k = 0; k < count; k++) {
    const at = { x: pages.x + k * pitchPx + (h * PAGE_ASPECT) / 2, y: center(pages).y };
    drawPageIcon(pen, `page-${k}`, at, h, { stroke: pageStroke, isSolid: isFlushing });
  }
  const wordings = [
    'pages, written by MySQL at each checkpoint',
    'pages, from checkpoints',
    'pages',
  ];
  const style = { face: layout.face(13), fill: pageText };
  drawLabel(pen, 'pages', wordings, after(pages, count * pitchPx + 3), style);
}

/** Draws the log as a bin, with a place for each brick that it can hold. */
function drawLog(pen: Pen, { disk, grid }: FailoverLayout, state: MysqlState): void {
  const { log } = disk;
  const { colors } = pen;
  const { pile, pendingRecords, keepsFilling } = state;
  const capacity = brickCount(disk.capacity, grid);
  const stored = brickCount(pile.records + pile.replayed, grid);
  const used = Math.min(capacity, brickCount(pile.records + pile.replayed + pendingRecords, grid));
  drawBricks(pen, 'free', log, grid, [used, capacity], blend(colors.card, colors.line, 0.4));
  drawBricks(pen, 'pending', log, grid, [stored, used], colors.redo);
  drawPile(pen, log, grid, pile);
  const { w, h } = brickSize(grid);
  const [gapX, gapY] = [grid.pitchX - w, grid.pitchY - h];
  const bin = insetRect(rect(log.x, log.y + gapY, log.w - gapX, log.h - gapY), -2.5);
  const edge = keepsFilling
    ? { stroke: colors.failStroke, width: 2 }
    : { stroke: colors.wire, width: 1 };
  pen.rect('bin', 'frame', bin, 3, edge);
}

/** Names the log beside its bin or, if it is too wide, on the figure's line. Returns the width taken there. */
function drawLogName(
  pen: Pen,
  { disk, face, px }: FailoverLayout,
  { state, recording }: Side<MysqlRecording>,
): number {
  const { log, logSpace, figure } = disk;
  const name = `${formatRedo(recording.logBytes)} log`;
  const wordings = state.keepsFilling
    ? [`the ${name} keeps filling up`, `${name}: often full`, 'log often full', 'often full']
    : [name];
  const style = {
    face: face(14, 600),
    fill: state.keepsFilling ? pen.colors.failText : pen.colors.muted,
  };
  const beside = after({ ...logSpace, y: center(log).y - 8, h: 18 }, log.w + px(10));
  if (drawLabel(pen, 'log', wordings, beside, style) > 0) return 0;
  return drawLabel(pen, 'log', wordings.slice(-1), figure, { ...style, align: 'right' });
}

function drawDisk(pen: Pen, layout: FailoverLayout, side: Side<MysqlRecording>): void {
  const { box, figure, log, logSpace } = layout.disk;
  drawPlate(pen, box, 'node');
  drawPages(pen, layout, side.state);
  drawLog(pen, layout, side.state);
  const takenPx = drawLogName(pen, layout, side);
  const { records, wordings, tone } = pileFigure(side.state);
  const style = {
    face: layout.face(figure.h < 20 ? 12 : 18, 700),
    fill: textColor(pen.colors, tone),
  };
  const y = takenPx > 0 ? figure.y : figure.y + log.y - logSpace.y - 2;
  // The wording must not change with the width of the digits.
  const widestPx = pen.measure(formatRedo(888e6), style.face.font);
  const wording = fitText(pen, wordings, style.face, figure.w - takenPx - widestPx - 6);
  const text = formatRedo(records * side.recording.recordBytes) + wording;
  drawLabel(pen, 'figure', [text], { ...figure, y, w: figure.w - takenPx }, style);
}

/** Writes that wait for space in the log queue up above their wire, from its end. */
function drawQueue(pen: Pen, layout: FailoverLayout, count: number): void {
  const [from, to] = wiresOf(layout).redo;
  const pitchPx = layout.px(9);
  const columns = Math.floor((to.x - from.x - 4) / pitchPx);
  const rows = Math.floor((from.y - 8 - bottom(layout.disk.figure)) / pitchPx);
  for (let k = 0; k < Math.min(count, columns * rows); k++) {
    const x = to.x - 1 - ((k % columns) + 0.5) * pitchPx;
    const y = from.y - 7 - (Math.floor(k / columns) + 0.5) * pitchPx;
    pen.circle(`waiting-${k}`, 'pip', x, y, pitchPx * 0.36, { fill: pen.colors.fail });
  }
}

function drawWires(pen: Pen, layout: FailoverLayout, state: MysqlState): void {
  const { colors } = pen;
  const { writer, target, isFlushing, stalledWrites, keepsFilling } = state;
  const wires = wiresOf(layout);
  const pages = { stroke: colors.pageStroke, fill: colors.pageText, below: ['pages'] };
  if (writer.status === 'open') {
    drawWire(pen, layout, 'flush', wires.flush, { ...pages, width: isFlushing ? 3 : 1.25 });
    const redo = keepsFilling
      ? { stroke: colors.failStroke, fill: colors.failText, below: ['writes wait', 'wait'] }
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
  if (state.keepsFilling) return;
  const trips = timeUs / (isReplay ? REPLAY_TRIP_US : BURST_TRIP_US);
  const spacingPx = brickSize(layout.grid).w * 3;
  flowPoints(isReplay ? wires.replay : wires.redo, trips, spacingPx).forEach((at, k) => {
    drawBrickAt(pen, `log-${k}`, layout, at, isReplay ? ack : redo);
  });
}
