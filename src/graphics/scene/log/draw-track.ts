import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { isDownOrPartitioned, segmentStatus } from '../../../status/components/segments.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { clamp } from '../drawing/geometry.ts';
import { drawPowerButton } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { type LogLayout, lsnRightEdgeX, trackBaselineY } from './log-layout.ts';
import {
  drawGapMarker,
  drawGossipMarker,
  drawRecordBar,
  type RecordBarStyle,
  recordBarStyle,
  tickLineCoords,
} from './record-bars.ts';
import { recordCellState } from './rows.ts';
import type { LogTrack } from './tracks.ts';

/**
 * A run of consecutive records that a segment is missing, and the x range where they would be
 * drawn.
 */
interface Gap {
  readonly fromX: number;
  toX: number;
  count: number;
}

/** Returns, for each visible column, whether every segment has acknowledged its record. */
export const columnsAckedByAll = ({ columns, from, to, tracks }: LogLayout): readonly boolean[] =>
  columns.slice(from, to).map(
    (column) =>
      column.kind === 'record' &&
      tracks.every(({ segmentOf }) => {
        const segment = segmentOf(column.entry.group);
        return !segment || recordCellState(segment, column.entry) === 'acknowledged';
      }),
  );

/** Returns the center of the power button on the track of a segment that is down. */
export const powerButtonCenter = (layout: LogLayout, row: number): Point => ({
  x: layout.right - 12,
  y: trackBaselineY(layout, row) - Math.min(24, layout.rowPx * 0.4),
});

/** Draws one track: its name, records and gaps, and its segment's status. */
export function drawLogTrack(
  pen: Pen,
  layout: LogLayout,
  row: number,
  ackedByAll: readonly boolean[],
): void {
  const track = layout.tracks[row];
  if (!track) return;
  const { colors } = pen;
  const { left, right, narrow, rowPx, view } = layout;
  const y = trackBaselineY(layout, row);
  const { gaps, endX } = drawRecords(pen, layout, track, y, ackedByAll);
  const isUnavailable =
    track.segment !== null && isDownOrPartitioned(segmentStatus(view, track.segment));
  const ends = [
    left,
    ...gaps.flatMap(({ fromX, toX }) => [fromX, toX]),
    isUnavailable ? endX : right,
  ];
  pen.lines(
    'line',
    'ruler',
    ends.flatMap((x) => [x, y]),
    { stroke: colors.text, width: 1.5 },
  );
  if (isUnavailable) {
    const dashed = { stroke: colors.failStroke, width: 1.5, dash: [5, 4] };
    pen.lines('gone', 'state', [endX, y, right, y], dashed);
  }
  pen.text('name', track.name, narrow ? 8 : 24, y, {
    face: rowPx < 24 ? 'name' : narrow ? 'clientName' : 'cardTitle',
    fill: isUnavailable ? colors.failText : colors.text,
    maxWidth: left - 10,
  });
  const labelY = y - Math.min(16, rowPx * 0.25);
  for (const gap of gaps) drawLabeledGap(pen, gap, y, labelY);
  if (!track.segment) return;
  drawSegmentStatus(pen, layout, track.segment, { x: endX + 12, y: labelY });
  if (isDownOrDestroyed(track.segment))
    drawPowerButton(pen, powerButtonCenter(layout, row), 18, true);
}

function drawLabeledGap(pen: Pen, gap: Gap, y: number, labelY: number): void {
  const { fromX, toX, count } = gap;
  const textStyle = {
    face: 'name',
    fill: pen.colors.failText,
    align: 'center',
  } as const;
  drawGapMarker(pen, `gap ${fromX}`, fromX, toX, y);
  const text = pen.pickFittingText(
    [`${count} missing`, `${count}`, ''],
    textStyle.face,
    toX - fromX + 6,
  );
  pen.text(`missing ${fromX}`, text, (fromX + toX) / 2, labelY, textStyle);
}

/** Labels an unhealthy segment with its status, after its last record. */
function drawSegmentStatus(
  pen: Pen,
  layout: LogLayout,
  segment: SegmentView,
  { x, y }: Point,
): void {
  const status = segmentStatus(layout.view, segment);
  const face = layout.narrow ? 'name' : 'clientName';
  const w = pen.measure(status.label, canvasFonts[face].font);
  // If the label would cross the VDL line, move it to the right of the line.
  const vdlX = layout.durable && lsnRightEdgeX(layout, layout.durable.lsn);
  const left = vdlX !== null && vdlX > x && vdlX < x + w + 6 ? vdlX + 12 : x;
  if (status.icon === null || left + w > layout.right - 28) return;
  const fill = isDownOrPartitioned(status) ? pen.colors.failText : pen.colors.muted;
  pen.text('condition', status.label, left, y, { face, fill });
}

/** Draws a track's records. Returns its gaps and the x coordinate where its last record ends. */
function drawRecords(
  pen: Pen,
  layout: LogLayout,
  track: LogTrack,
  y: number,
  ackedByAll: readonly boolean[],
) {
  const { columns, from, to, xOf, columnPx, rowPx } = layout;
  const [w, h] = [clamp(columnPx * 0.38, 3, 12), Math.min(56, rowPx * 0.64)];
  const ticks: number[] = [];
  const gaps: Gap[] = [];
  let endX = layout.left;
  let previousStyle: RecordBarStyle = 'none';
  for (let index = from; index < to; index++) {
    const column = columns[index];
    const segment = column?.kind === 'record' && track.segmentOf(column.entry.group);
    if (!segment) continue;
    const { entry } = column;
    const style = recordBarStyle(segment, entry, ackedByAll[index - from] ?? false);
    const box: Rect = { x: xOf(index) + (columnPx - w) / 2, y: y - h, w, h };
    if (style === 'gap') addOrExtendGap(gaps, previousStyle === 'gap', xOf(index), xOf(index + 1));
    else if (style === 'everywhere') ticks.push(...tickLineCoords(box));
    else drawRecordBar(pen, `${style} ${entry.lsn}`, style, box);
    drawGossipOrigin(pen, entry, segment, style, box);
    if (style !== 'none') endX = xOf(index + 1);
    previousStyle = style;
  }
  pen.lines('everywhere', 'ruler', ticks, { stroke: pen.colors.tick, width: 1.25 });
  return { gaps, endX };
}

function drawGossipOrigin(
  pen: Pen,
  entry: RedoRecordHistory,
  { id }: SegmentView,
  style: RecordBarStyle,
  box: Rect,
): void {
  if (entry.stored.get(id)?.via !== 'gossip') return;
  const top = style === 'everywhere' ? box.y + box.h / 2 : box.y;
  drawGossipMarker(pen, `gossip ${entry.lsn}`, box.x + box.w / 2, top - 6);
}

function addOrExtendGap(gaps: Gap[], extendsLast: boolean, fromX: number, toX: number): void {
  const last = extendsLast ? gaps.at(-1) : undefined;
  if (!last) gaps.push({ fromX, toX, count: 1 });
  else Object.assign(last, { toX, count: last.count + 1 });
}
