import { recordEntry } from '../cluster/legend.ts';
import { drawMtrEnd, drawRecordMark, drawSclMark } from '../cluster/marks.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { drawAckBadge } from './record-marks.ts';

export const LOG_LEGEND: readonly LegendEntry[] = [
  recordEntry('pending', 'Stored', 'on this node’s disk, but not durable yet'),
  {
    name: 'Acknowledged',
    description: 'the writer has this node’s ack, but the record is not durable yet',
    draw: (pen, at) => {
      drawRecordMark(pen, 'record', 'pending', { ...at, w: 12, h: 18 });
      drawAckBadge(pen, 'ack', at.x, at.y, 3.5);
    },
  },
  recordEntry(
    'durable',
    'Durable',
    'at or below the VDL, while some node has yet to acknowledge it',
  ),
  recordEntry('earlier', 'Acknowledged by all', 'every node has acknowledged the record'),
  recordEntry(
    'collected',
    'Garbage-collected',
    'merged into its page, and removed from this node’s log',
  ),
  recordEntry(
    'missing',
    'Missing',
    'the node lacks the record, and it is not on its way from the writer',
  ),
  recordEntry(
    'beyond gap',
    'After a gap',
    'stored, but does not count toward the write quorum until the gap is filled',
  ),
  recordEntry(
    'gossiped',
    'Fetched by gossip',
    'the record came from another node, not from the writer',
  ),
  recordEntry(
    'truncated',
    'Annulled',
    'discarded by crash recovery, and filled until this node has truncated its log; its LSN is never reused',
  ),
  {
    name: 'Segment complete LSN (SCL)',
    description: 'the segment’s last record before its first gap',
    draw: (pen, { x, y }) => drawSclMark(pen, x, y - 4, 8),
  },
  {
    name: 'Durable LSN (VDL)',
    description: 'dashed lines show the VCL and PGCL when they are higher',
    draw: (pen, { x, y }) =>
      pen.lines('vdl', 'mark', [x, y - 9, x, y + 9], { stroke: pen.colors.ackStroke, width: 2.5 }),
  },
  {
    name: 'End of a mini-transaction',
    description: 'a consistency point LSN (CPL) ends its bracket; the VDL always stops on one',
    draw: (pen, { x, y }) => drawMtrEnd(pen, 'cpl', x, y),
  },
];
