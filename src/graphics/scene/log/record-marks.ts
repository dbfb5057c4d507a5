/** Lists the marks of single records, and draws the badge that only this view has. */
import type { LogMark } from '../../../analysis/log/model.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LogLayout } from './log-layout.ts';

/** Returns the marks of the visible columns, for each row. */
export const buildRecordMarks = ({ columns, from, to, tracks, cells }: LogLayout) =>
  tracks.map(({ segmentOf }) =>
    columns.slice(from, to).map((column): LogMark => {
      const segment = column.kind === 'record' && segmentOf(column.entry.group);
      return segment ? cells.markOf(segment, column.entry) : 'none';
    }),
  );

/** Draws the dot on a record that is acknowledged, but not durable yet. */
export function drawAckBadge(pen: Pen, name: string, x: number, y: number, r: number): void {
  pen.circle(name, 'mark', x, y, r, { fill: pen.colors.ack, stroke: pen.colors.card, width: 1.25 });
}
