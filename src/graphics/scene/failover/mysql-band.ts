import type { Note } from '../../../analysis/cluster/model.ts';
import type { MysqlRecording, MysqlState, Side } from '../../../analysis/failover/model.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { formatSeconds } from '../../../text/time.ts';
import { textColor } from '../cluster/marks.ts';
import { drawMark, drawMarks, drawPile } from '../compare/clusters/pile.ts';
import { center } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { flattenPoints } from '../drawing/route.ts';
import { blend } from '../theme/color.ts';
import { drawBand, drawFigure, drawPlate, drawStoredPage } from './band.ts';
import { type FailoverLayout, markCount } from './layout.ts';
import { mysqlText, note } from './side-text.ts';
import { BURST_TRIP_US, drawWire, flightGrid, flowPoints, wireBetween } from './wires.ts';

const REPLAY_TRIP_US = 900_000;

function wiresOf({ mysql: { writer, storage, target }, disk }: FailoverLayout) {
  const pagesY = Math.round(Math.max(center(disk.page).y, writer.y + 10));
  const logY = Math.round(center(storage).y);
  return {
    flush: wireBetween(writer, storage, pagesY),
    redo: wireBetween(writer, storage, logY),
    replay: wireBetween(storage, target, logY),
  };
}

function describeBacklog({ state, recording }: Side<MysqlRecording>): Note {
  const { pile, writer, target } = state;
  const [left, all] = [pile.records, pile.records + pile.replayed].map((records) =>
    formatRedo(records * recording.recordBytes),
  );
  if (target.status === 'open') return note('plain', `${all} replayed`, `${all}`);
  if (target.status === 'recovering')
    return note('fail', `${left} of ${all} left to replay`, `${left} left`);
  return note(writer.status === 'open' ? 'ack' : 'fail', `backlog: ${left}`, `${left}`);
}

const LOG_NAME_SHARE = 0.3;

/** Draws the disk, with a place for each mark that its log can hold. The backlog covers them. */
export function drawLogSpace(pen: Pen, layout: FailoverLayout, logBytes: number): void {
  const { disk, grid, face } = layout;
  const { card, line } = pen.colors;
  drawPlate(pen, layout.mysql.storage, 'node');
  drawMarks(pen, 'space', grid, disk.log, [0, markCount(logBytes)], blend(card, line, 0.35));
  const [size, w] = [formatRedo(logBytes), disk.figure.w * LOG_NAME_SHARE];
  const box = { ...disk.figure, x: disk.figure.x + disk.figure.w - w, w };
  pen.labelIn('log', [`the log holds ${size}`, `${size} log`], box, {
    face: face(14),
    align: 'right',
  });
}

function drawDisk(pen: Pen, layout: FailoverLayout, side: Side<MysqlRecording>): void {
  const { disk, grid, face } = layout;
  const { pile, isFlushing } = side.state;
  const count = (records: number) => markCount(records * side.recording.recordBytes);
  drawStoredPage(pen, layout, disk, isFlushing);
  drawPile(pen, grid, disk.log, count(pile.records), count(pile.records + pile.replayed));
  const { wordings, tone } = describeBacklog(side);
  const style = {
    face: face(layout.isNarrow || disk.figure.h < 24 ? 12 : 22, 700),
    fill: textColor(pen.colors, tone),
  };
  const box = { ...disk.figure, w: disk.figure.w * (1 - LOG_NAME_SHARE) - 2 };
  pen.labelIn('backlog', wordings, box, style);
}

function drawWires(
  pen: Pen,
  layout: FailoverLayout,
  { writer, target, isFlushing }: MysqlState,
): void {
  const { colors } = pen;
  const wires = wiresOf(layout);
  const redo = { stroke: colors.ackStroke, fill: colors.ackText, below: ['redo'] };
  if (writer.status === 'open') {
    const pages = { stroke: colors.pageStroke, fill: colors.pageText, below: ['pages'] };
    drawWire(pen, layout, 'flush', wires.flush, { ...pages, width: isFlushing ? 3 : 1.25 });
    drawWire(pen, layout, 'redo', wires.redo, redo);
  } else {
    const points = flattenPoints([...wires.flush, ...wires.redo]);
    pen.lines('broken', 'edge', points, { stroke: colors.wire, width: 1.25, dash: [3, 4] });
  }
  if (target.status === 'recovering') drawWire(pen, layout, 'replay', wires.replay, redo);
}

export function drawMysql(pen: Pen, layout: FailoverLayout, side: Side<MysqlRecording>): void {
  drawWires(pen, layout, side.state);
  drawBand(pen, layout.mysql, side.state, mysqlText(side), layout);
  pen.withOwner('disk', 1, () => drawDisk(pen, layout, side));
}

export function drawReplayClock(
  pen: Pen,
  layout: FailoverLayout,
  { state, recording: { result } }: Side<MysqlRecording>,
  timeUs: number,
): void {
  if (!result || state.target.status !== 'recovering') return;
  const clock = note('fail', formatSeconds(timeUs - result.restartedUs, 1));
  pen.withOwner(state.target.id, 1, () => drawFigure(pen, layout.mysql.target, clock, layout));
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
  const trips = timeUs / (isReplay ? REPLAY_TRIP_US : BURST_TRIP_US);
  flowPoints(isReplay ? wires.replay : wires.redo, trips, layout.px(30)).forEach((at, k) => {
    drawMark(pen, `log-${k}`, flightGrid(layout), at, isReplay ? ack : redo);
  });
}
