/**
 * Draws the log of a node that is missing writes. Its records keep their columns until its last one
 * would lose its value or leave the picture. From then on they stand still, because a dead disk
 * must not seem to be rewritten.
 */
import type { LogModel, NodeModel, StoppedLog } from '../../../analysis/cluster/model.ts';
import { center, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { type Axis, boundaryX, placeAxis } from './columns/axis.ts';
import { shortWordPx } from './columns/widths.ts';
import type { ClusterLayout, NodePlace } from './layout/types.ts';
import { baselineAt, fitText, font } from './marks.ts';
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

function keepsColumns(
  { lastLsn }: StoppedLog,
  { hasAxis, valueRecord }: LogModel,
  axis: Axis,
  rest: Axis,
  layout: ClusterLayout,
): boolean {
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
  const text = h < 12 ? '' : fitText(pen, missed, face, box.w - 2);
  // An outline says that nothing is there. A filled box would look like a record.
  pen.rect('missing-range', 'mark', box, 3, {
    fill: card,
    stroke: failText,
    width: 1.5,
    dash: [4, 3],
  });
  const { x, y } = center(box);
  pen.text('missing', text, x, baselineAt(y, face), { face, fill: failText, align: 'center' });
}

export function drawStoppedLog(
  pen: Pen,
  {
    marks,
    stopped,
    diskValue,
    note,
  }: Pick<NodeModel, 'marks' | 'diskValue' | 'note'> & { readonly stopped: StoppedLog },
  place: NodePlace,
  log: LogModel,
  axis: Axis,
  layout: ClusterLayout,
): void {
  const { lastLsn, missedToLsn } = stopped;
  const columns = stopped.columns.filter(
    ({ lsn, value }) => value === undefined || lsn > (diskValue?.lsn ?? 0),
  );
  const rest = placeAtRest(columns, log, layout);
  const isAligned = keepsColumns(stopped, log, axis, rest, layout);
  const shown = isAligned
    ? (marks ?? []).filter((_, k) => (axis.lsns[k] ?? 0) < lastLsn + log.lsnsPerColumn)
    : columns.map(({ mark }) => mark);
  drawRecords(
    pen,
    { marks: shown, scl: null, rebuild: null, diskValue, note },
    place,
    isAligned ? axis : rest,
    layout,
  );
  const end = isAligned ? boundaryX(axis, layout, missedToLsn) : layout.columns.right - 2;
  const left = isAligned
    ? boundaryX(axis, layout, lastLsn + log.lsnsPerColumn - 1)
    : boundaryX(rest, layout, lastLsn);
  drawMissed(pen, stopped, place, left, end);
}
