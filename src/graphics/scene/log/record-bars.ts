import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import { recordCellState } from './rows.ts';

/**
 * How a record is drawn on a segment's track. `answered` means that this segment has acknowledged
 * it, and `everywhere` that all segments have.
 */
export type RecordBarStyle =
  | 'everywhere'
  | 'answered'
  | 'stored'
  | 'ahead'
  | 'annulled'
  | 'gap'
  | 'none';

/**
 * Returns a record's style on one segment. `isAckedByAll` is true if every segment of its group has
 * acknowledged it.
 */
export function recordBarStyle(
  segment: SegmentView,
  entry: RedoRecordHistory,
  isAckedByAll: boolean,
): RecordBarStyle {
  const state = recordCellState(segment, entry);
  if (state === 'annulled') return entry.stored.has(segment.id) ? 'annulled' : 'none';
  if (state === 'gap') return 'gap';
  if (state !== 'stored' && state !== 'acknowledged') return 'none';
  if (entry.lsn > segment.scl) return 'ahead';
  if (state === 'stored') return 'stored';
  return isAckedByAll ? 'everywhere' : 'answered';
}

/**
 * Returns the coordinates of the half-height tick that marks a record acknowledged by every
 * segment.
 */
export const tickLineCoords = ({ x, y, w, h }: Rect): readonly number[] => {
  const middle = Math.round(x + w / 2) + 0.5;
  return [middle, y + h / 2, middle, y + h];
};

export function drawRecordBar(pen: Pen, name: string, style: RecordBarStyle, box: Rect): void {
  const { colors } = pen;
  const r = Math.min(2.5, box.w / 3);
  switch (style) {
    case 'everywhere':
      pen.lines(name, 'ruler', tickLineCoords(box), { stroke: colors.tick, width: 1.25 });
      break;
    case 'answered':
      pen.rect(name, 'chip', box, r, { fill: colors.ack });
      break;
    case 'stored':
      pen.rect(name, 'chip', box, r, { fill: colors.redo, stroke: colors.redoStroke, width: 1.25 });
      break;
    case 'ahead':
      pen.rect(name, 'chip', box, r, { stroke: colors.redoStroke, width: 1.25 });
      break;
    case 'annulled':
      pen.rect(name, 'chip', box, r, { stroke: colors.failStroke, width: 1.25, dash: [3, 3] });
  }
}

/** Draws a vertical mark at each end of a gap in a track. */
export function drawGapMarker(pen: Pen, name: string, fromX: number, toX: number, y: number): void {
  const ends = [fromX, toX].flatMap((x) => [x, y - 8, x, y + 5]);
  pen.lines(name, 'mark', ends, { stroke: pen.colors.failStroke, width: 2.5 });
}

/** Draws the diamond above a record that was received through gossip. */
export function drawGossipMarker(pen: Pen, name: string, x: number, y: number): void {
  const diamond = [x, y - 4, x + 4, y, x, y + 4, x - 4, y];
  pen.poly(name, 'mark', diamond, { fill: pen.colors.gossip }, true);
}

/** Draws the diamond below the last record of a mini-transaction. */
export function drawConsistencyPoint(pen: Pen, name: string, x: number, y: number): void {
  const diamond = [x, y - 3, x + 3, y, x, y + 3, x - 3, y];
  pen.poly(name, 'mark', diamond, { fill: pen.colors.lineStrong }, true);
}
