import { rect } from '../drawing/geometry.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import {
  drawConsistencyPoint,
  drawGapMarker,
  drawGossipMarker,
  drawRecordBar,
  type RecordBarStyle,
} from './record-bars.ts';

const barSwatch =
  (style: RecordBarStyle): LegendEntry['draw'] =>
  (pen, { x, y }) =>
    drawRecordBar(pen, 'bar', style, rect(x - 4, y - 9, 8, 18));

export const LOG_LEGEND: readonly LegendEntry[] = [
  {
    name: 'Stored',
    description: 'on this segment’s disk, but its ack has not reached the writer',
    draw: barSwatch('stored'),
  },
  {
    name: 'Acknowledged',
    description: 'the writer has received this segment’s ack',
    draw: barSwatch('answered'),
  },
  {
    name: 'Acknowledged by all',
    description: 'every segment has acknowledged the record',
    draw: barSwatch('everywhere'),
  },
  {
    name: 'Missing',
    description: 'a gap: the segment has later records, but not these',
    draw: (pen, { x, y }) => drawGapMarker(pen, 'gap', x - 8, x + 8, y + 2),
  },
  {
    name: 'After a gap',
    description: 'stored, but does not count toward the write quorum until the gap is filled',
    draw: barSwatch('ahead'),
  },
  {
    name: 'Filled by gossip',
    description: 'the record came from a peer segment, not from the writer',
    draw: (pen, { x, y }) => drawGossipMarker(pen, 'gossip', x, y),
  },
  {
    name: 'Truncated',
    description: 'truncated by crash recovery; its LSN is never reused',
    draw: barSwatch('annulled'),
  },
  {
    name: 'Durable LSN (VDL)',
    description:
      'a dot marks each segment complete up to the VDL; dashed lines show the VCL and PGCL when they are higher',
    draw: (pen, { x, y }) =>
      pen.lines('safe', 'seal', [x, 0, x, 2 * y], { stroke: pen.colors.ackStroke, width: 3 }),
  },
  {
    name: 'End of a mini-transaction',
    description: 'a consistency point LSN (CPL); the VDL always stops on one',
    draw: (pen, { x, y }) => drawConsistencyPoint(pen, 'cpl', x, y),
  },
];
