/**
 * Draws the log of a node that is missing writes. Its records keep their columns until its last one
 * would lose its value or leave the picture. From then on they stand still, because a dead disk
 * must not seem to be rewritten.
 */
import type { LogModel, NodeModel, Note, StoppedLog } from '../../../analysis/cluster/model.ts';
import { insetRect, rect, right } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { type Axis, boundaryX, type LogRow, placeAxis } from './columns/axis.ts';
import { shortWordPx } from './columns/widths.ts';
import type { ClusterLayout, NodePlace } from './layout/types.ts';
import { textColor } from './marks.ts';
import { drawRecords } from './records.ts';

/** The width that a label such as “missed 29” needs. */
const MIN_LABEL_PX = 62;

/** Places the node's own last records in the left part of the log, where one value fits. */
function placeAtRest(columns: StoppedLog['columns'], log: LogModel, layout: ClusterLayout) {
  const { pitch, count } = layout.columns;
  const [logPx, wordPx] = [pitch * count, shortWordPx(layout)];
  const restPx = Math.max(logPx - 2 * wordPx, Math.min(wordPx, logPx - MIN_LABEL_PX), 40);
  return placeAxis({ ...log, columns, valueRecord: null }, layout, 0, restPx / pitch);
}

function keepsColumns(lastLsn: Lsn, log: LogModel, { axis, layout }: LogRow, rest: Axis): boolean {
  const { hasAxis, valueRecord } = log;
  if (hasAxis) return true;
  const aheadPx = boundaryX(axis, layout, lastLsn) - boundaryX(rest, layout, lastLsn);
  // While one write is followed, the columns do not scroll.
  if (valueRecord?.isPinned) return valueRecord.lsn <= lastLsn || aheadPx > -1;
  const showsValue = ({ words = [], lsns }: Axis): boolean =>
    words.some(({ index }) => (lsns[index] ?? 0) <= lastLsn);
  return showsValue(axis) && showsValue(rest) && aheadPx > 1;
}

function drawMissed(pen: Pen, { missed }: StoppedLog, place: NodePlace, left: number, end: number) {
  const { failText, card } = pen.colors;
  const h = Math.max(place.record.h, Math.min(15, place.box.h - 1));
  const box = rect(left + 2, place.logY - h / 2, end - left - 3, h);
  if (box.w < 4) return;
  const face = font(h < 22 ? 12 : 13, 650);
  // An outline says that nothing is there. A filled box would look like a record.
  pen.rect('missing-range', 'mark', box, 3, {
    fill: card,
    stroke: failText,
    width: 1.5,
    dash: [4, 3],
  });
  if (h >= 12)
    pen.labelIn('missing', missed, insetRect(box, 1, 0), { face, fill: failText, align: 'center' });
}

type StoppedNode = Pick<NodeModel, 'marks' | 'diskValue' | 'note'> & {
  readonly stopped: StoppedLog;
};

export function drawStoppedLog(pen: Pen, node: StoppedNode, log: LogModel, row: LogRow): void {
  const { marks, stopped, diskValue, note } = node;
  const { place, axis, layout } = row;
  const { lastLsn, missedToLsn } = stopped;
  const columns = stopped.columns.filter(
    ({ lsn, value }) => value === undefined || lsn > (diskValue?.lsn ?? 0),
  );
  const rest = placeAtRest(columns, log, layout);
  const isAligned = keepsColumns(lastLsn, log, row, rest);
  const shown = isAligned
    ? (marks ?? []).filter((_, k) => (axis.lsns[k] ?? 0) < lastLsn + log.lsnsPerColumn)
    : columns.map(({ mark }) => mark);
  drawRecords(pen, { marks: shown, diskValue, note }, isAligned ? row : { ...row, axis: rest });
  const end = isAligned ? boundaryX(axis, layout, missedToLsn) : layout.columns.right - 2;
  const left = isAligned
    ? boundaryX(axis, layout, lastLsn + log.lsnsPerColumn - 1)
    : boundaryX(rest, layout, lastLsn);
  drawMissed(pen, stopped, place, left, end);
}

/** Says why a node's row has no log and no page. */
export function drawDiskNotice(pen: Pen, { wordings, tone }: Note, row: LogRow): void {
  const { box, logY, note, valuePage, memory } = row.place;
  const { columns, hasStackedRows } = row.layout;
  if (box.h < 14) return;
  const face = font(box.h < 56 ? 12 : 14, 650);
  // In a low row, a note such as “destroyed” runs on into the log's space.
  const left =
    (valuePage ? columns.left : (columns.page?.x ?? columns.left - (columns.cededPx ?? 0))) + 3;
  const x = hasStackedRows || !note ? left : Math.max(left, note.x + 72);
  const endX = memory?.x ?? right(box) - (hasStackedRows && valuePage ? 0 : 30);
  pen.label('state-of-disk', wordings, x, logY, {
    face,
    fill: textColor(pen.colors, tone),
    fitWidth: endX - x - 2,
  });
}
