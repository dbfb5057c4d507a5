import type { RecordMark } from '../../../analysis/cluster-model/model.ts';
import { drawMtrEnd, drawRecordMark, drawSclMark } from '../cluster/marks.ts';
import { rect } from '../drawing/geometry.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { drawAckBadge, drawGossipBadge } from './record-marks.ts';

const swatch =
  (mark: RecordMark): LegendEntry['draw'] =>
  (pen, { x, y }) =>
    drawRecordMark(pen, 'record', mark, rect(x, y, 11, 18));

export const LOG_LEGEND: readonly LegendEntry[] = [
  {
    name: 'Stored',
    description: 'on this node’s disk, but not durable yet',
    draw: swatch('pending'),
  },
  {
    name: 'Acknowledged',
    description: 'the writer has this node’s ack, but the record is not durable yet',
    draw: (pen, at) => {
      swatch('pending')(pen, at);
      drawAckBadge(pen, 'ack', at.x, at.y, 3.5);
    },
  },
  {
    name: 'Durable',
    description: 'at or below the VDL, while some segment has yet to acknowledge it',
    draw: swatch('durable'),
  },
  {
    name: 'Acknowledged by all',
    description: 'every segment has acknowledged the record',
    draw: swatch('earlier'),
  },
  {
    name: 'Garbage-collected',
    description: 'merged into its page, and removed from this node’s log',
    draw: swatch('collected'),
  },
  {
    name: 'Missing',
    description: 'a gap: the segment has later records, but not this one',
    draw: swatch('missing'),
  },
  {
    name: 'After a gap',
    description: 'stored, but does not count toward the write quorum until the gap is filled',
    draw: swatch('beyond gap'),
  },
  {
    name: 'Filled by gossip',
    description: 'the record came from a peer segment, not from the writer',
    draw: (pen, { x, y }) => drawGossipBadge(pen, 'gossip', x, y),
  },
  {
    name: 'Truncated',
    description:
      'annulled by crash recovery, and amber until this node has removed it; its LSN is never reused',
    draw: swatch('truncated'),
  },
  {
    name: 'Segment complete LSN (SCL)',
    description: 'the segment’s last record before its first gap',
    draw: (pen, { x, y }) => drawSclMark(pen, x, y - 4, 8),
  },
  {
    name: 'Durable LSN (VDL)',
    description: 'dashed lines show the VCL and PGCL when they are higher',
    draw: (pen, { x, y }) =>
      pen.lines('vdl', 'mark', [x, 0, x, 2 * y], { stroke: pen.colors.ackStroke, width: 2.5 }),
  },
  {
    name: 'End of a mini-transaction',
    description: 'a consistency point LSN (CPL) ends its bracket; the VDL always stops on one',
    draw: (pen, { x, y }) => drawMtrEnd(pen, 'cpl', x, y),
  },
];
