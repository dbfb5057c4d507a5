import { rect } from '../drawing/geometry.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { type BarLook, drawBar, drawConsistencyPoint, drawGap, drawGossiped } from './bars.ts';

const bar =
  (look: BarLook): LegendEntry['draw'] =>
  (pen, { x, y }) =>
    drawBar(pen, 'bar', look, rect(x - 4, y - 9, 8, 18));

/** What the marks of the log mean. */
export const LOG_LEGEND: readonly LegendEntry[] = [
  { name: 'Stored', says: 'on this copy’s disk', draw: bar('stored') },
  { name: 'Acknowledged', says: 'the writer knows', draw: bar('answered') },
  { name: 'Everywhere', says: 'every copy has answered for it', draw: bar('everywhere') },
  {
    name: 'Missing',
    says: 'later records are there, these are not',
    draw: (pen, { x, y }) => drawGap(pen, 'gap', x - 8, x + 8, y + 2),
  },
  { name: 'Behind a gap', says: 'stored, and counts once the gap is closed', draw: bar('ahead') },
  {
    name: 'By gossip',
    says: 'a peer gave it, not the writer',
    draw: (pen, { x, y }) => drawGossiped(pen, 'gossip', x, y),
  },
  { name: 'Annulled', says: 'by a recovery; the number never comes back', draw: bar('annulled') },
  {
    name: 'Safe to here',
    says: 'VDL, with a dot on each copy that has all of it; dashed, VCL and PGCL where they are ahead',
    draw: (pen, { x, y }) =>
      pen.lines('safe', 'seal', [x, 0, x, 2 * y], { stroke: pen.ink.ackStroke, width: 3 }),
  },
  {
    name: 'End of a mini-transaction',
    says: 'CPL: the volume is durable to one of these, never between',
    draw: (pen, { x, y }) => drawConsistencyPoint(pen, 'cpl', x, y),
  },
];
