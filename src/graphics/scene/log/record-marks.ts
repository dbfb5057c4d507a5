/** Chooses the cluster picture's mark for each cell, and draws the two badges that only this view has. */
import type { RecordMark } from '../../../analysis/cluster-model/model.ts';
import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogLayout } from './log-layout.ts';
import { recordCellState } from './rows.ts';

function recordMark(
  segment: SegmentView,
  entry: RedoRecordHistory,
  isAckedByAll: boolean,
): RecordMark {
  const { lsn, stored, volumeDurableUs } = entry;
  const state = recordCellState(segment, entry);
  if (state === 'annulled' && stored.has(segment.id))
    return segment.ranges.some(({ above, upTo }) => lsn > above && lsn <= upTo)
      ? 'truncated'
      : 'annulled';
  if (state === 'gap') return 'missing';
  if (state !== 'stored' && state !== 'acknowledged') return 'none';
  if (lsn > segment.scl) return 'beyond gap';
  if (lsn <= segment.floor) return 'collected';
  if (volumeDurableUs === null) return 'pending';
  return isAckedByAll ? 'earlier' : 'durable';
}

/** Returns the marks of the visible columns, for each row. */
export function buildRecordMarks(layout: LogLayout): readonly (readonly RecordMark[])[] {
  const { columns, from, to, tracks, view } = layout;
  const records = columns.slice(from, to).map((column) => {
    if (column.kind !== 'record') return null;
    const { entry } = column;
    const isAckedByAll = (view.groups[entry.group]?.segments ?? []).every(
      (segment) => recordCellState(segment, entry) === 'acknowledged',
    );
    return { entry, isAckedByAll };
  });
  return tracks.map(({ segmentOf }) =>
    records.map((record) => {
      const segment = record && segmentOf(record.entry.group);
      return segment ? recordMark(segment, record.entry, record.isAckedByAll) : 'none';
    }),
  );
}

/** Draws the dot on a record that is acknowledged, but not durable yet. */
export function drawAckBadge(pen: Pen, name: string, x: number, y: number, r: number): void {
  pen.circle(name, 'mark', x, y, r, { fill: pen.colors.ack, stroke: pen.colors.card, width: 1.25 });
}

/** Draws the diamond above a record that was received through gossip. */
export function drawGossipBadge(pen: Pen, name: string, x: number, y: number): void {
  const diamond = [x, y - 4, x + 4, y, x, y + 4, x - 4, y];
  pen.poly(name, 'mark', diamond, { fill: pen.colors.gossip }, true);
}
