import type { LegendEntry } from '../drawing/legend.ts';
import { DASH, type DrawnMark, drawRecordMark, drawSclMark } from './marks.ts';
import { badgeBox, drawBadge } from './word/mark.ts';

export const recordEntry = (mark: DrawnMark, name: string, description: string): LegendEntry => ({
  name,
  description,
  draw: (pen, center) => drawRecordMark(pen, 'record', mark, { ...center, w: 12, h: 18 }),
});

/** The marks in the storage nodes' logs. */
export const CLUSTER_LOG_LEGEND: readonly LegendEntry[] = [
  recordEntry('queued', 'In memory', 'the node has received the record, but not yet stored it'),
  recordEntry(
    'pending',
    'Not yet durable',
    'amber in a log, a message or a page: a crash may lose it',
  ),
  recordEntry('durable', 'Durable record', 'a record of the latest write, at or below the VDL'),
  recordEntry('earlier', 'Earlier record', 'a durable record of an earlier write'),
  recordEntry('collected', 'Garbage collected', 'merged into its page and removed from the log'),
  recordEntry('missing', 'Missing record', 'the node should have this record, but does not'),
  recordEntry('beyond gap', 'After a gap', 'stored, but not acknowledged until the gap is filled'),
  recordEntry('annulled', 'Annulled record', 'discarded by crash recovery; hollow once truncated'),
  {
    name: 'Your word',
    description: 'the node holds it; amber until it is durable, and dashed while out of reach',
    draw: (pen, center) => drawBadge(pen, 'word', 'durable', badgeBox(center, 8)),
  },
  {
    name: 'Durable LSN (VDL)',
    description: 'everything left of this line is durable',
    draw: (pen, { x, y }) =>
      pen.lines('vdl', 'seal', [x, y - 9, x, y + 9], { stroke: pen.colors.ackStroke, width: 3 }),
  },
  {
    name: 'Complete LSN (VCL)',
    description: 'every record left of this line has a write quorum; shown if above the VDL',
    draw: (pen, { x, y }) =>
      pen.lines('vcl', 'seal', [x, y - 9, x, y + 9], { stroke: pen.colors.muted, dash: DASH }),
  },
  {
    name: 'Segment complete LSN (SCL)',
    description: 'the node has every record up to here; shown during crash recovery',
    draw: (pen, { x, y }) => drawSclMark(pen, x, y - 3, 7),
  },
];
