/** Chooses the cluster picture's mark for each cell, and draws the badge that only this view has. */
import type { RecordMark } from '../../../analysis/cluster-model/model.ts';
import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogLayout } from './log-layout.ts';
import { recordCellState } from './rows.ts';

export type LogMark = RecordMark | 'gossiped';

function recordMark(
  { view, stateOf, durableLsn }: LogLayout,
  segment: SegmentView,
  entry: RedoRecordHistory,
  isAckedByAll: boolean,
): LogMark {
  const { lsn, stored } = entry;
  const { isTruncated, isAnnulled, isStored, isBeyondGap } = recordState(view, segment, lsn);
  if (isTruncated) return stored.has(segment.id) ? 'truncated' : 'none';
  if (!isStored) return stateOf(segment, entry) === 'missed' ? 'missing' : 'none';
  if (isAnnulled) return 'annulled';
  if (isBeyondGap) return 'beyond gap';
  if (stateOf(segment, entry) === 'fetched') return 'gossiped';
  if (lsn <= segment.floor) return 'collected';
  if (lsn > durableLsn) return 'pending';
  return isAckedByAll ? 'earlier' : 'durable';
}

/** Returns the marks of the visible columns, for each row. */
export function buildRecordMarks(layout: LogLayout): readonly (readonly LogMark[])[] {
  const { columns, from, to, tracks, view } = layout;
  const records = columns.slice(from, to).map((column) => {
    if (column.kind !== 'record') return null;
    const { entry } = column;
    const isAckedByAll = (view.groups[entry.group]?.segments ?? []).every(
      (segment) => recordCellState(view, segment, entry) === 'acknowledged',
    );
    return { entry, isAckedByAll };
  });
  return tracks.map(({ segmentOf }) =>
    records.map((record) => {
      const segment = record && segmentOf(record.entry.group);
      return segment ? recordMark(layout, segment, record.entry, record.isAckedByAll) : 'none';
    }),
  );
}

/** Draws the dot on a record that is acknowledged, but not durable yet. */
export function drawAckBadge(pen: Pen, name: string, x: number, y: number, r: number): void {
  pen.circle(name, 'mark', x, y, r, { fill: pen.colors.ack, stroke: pen.colors.card, width: 1.25 });
}
