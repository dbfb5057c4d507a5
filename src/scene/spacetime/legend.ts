import type { FlightKind } from '../../protocol/view/view.ts';
import { drawGlyph, drawLoss, glyphs, tint } from '../drawing/glyphs.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { drawSeal } from '../drawing/seal.ts';

const message =
  (kind: FlightKind, dash: readonly number[] = []): LegendEntry['draw'] =>
  (pen, { x, y }) => {
    const { stroke } = tint(pen.ink, glyphs[kind].colour);
    pen.lines('line', 'flight', [x - 16, y - 5, x + 10, y + 4], { stroke, width: 1.5, dash });
    drawGlyph(pen, kind, x + 10, y + 4, { scale: 0.8 });
  };

/** What the marks of the space-time diagram mean. */
export const SPACETIME_LEGEND: readonly LegendEntry[] = [
  {
    name: 'Redo',
    says: 'from the writer to a copy; then heavy, until it is on disk',
    draw: message('redo'),
  },
  { name: 'Acknowledgement', says: 'from a copy to the writer', draw: message('ack') },
  {
    name: 'Sail',
    says: 'a round trip that the write waited for; grey and dashed, one that came too late',
    draw: (pen, { x, y }) => {
      const cloth = { fill: pen.ink.redo, fade: pen.ink.ack };
      pen.poly('sail', 'edge', [x - 16, y + 8, x + 4, y - 8, x + 16, y + 8], cloth, true);
    },
  },
  {
    name: 'Safe',
    says: 'the durable point passes the write; green, whose answers counted',
    draw: (pen, middle) => drawSeal(pen, middle, 10, [...'abde']),
  },
  { name: 'Page', says: 'asked for, and brought back', draw: message('page') },
  { name: 'Gossip', says: 'between copies', draw: message('gossip', [1.5, 3]) },
  {
    name: 'Lost',
    says: 'a cross where it was lost',
    draw: (pen, { x, y }) => drawLoss(pen, x, y, 1),
  },
  {
    name: 'A read waited',
    says: 'a bar on a replica’s lane, until it had what the session asked to see',
    draw: (pen, { x, y }) =>
      pen.lines('held', 'edge', [x - 14, y, x + 14, y], { stroke: pen.ink.page, width: 8 }, 0.7),
  },
  {
    name: 'Down',
    says: 'a machine’s lane, until it is back',
    draw: (pen, { x, y }) =>
      pen.lines('down', 'state', [x - 16, y, x + 16, y], {
        stroke: pen.ink.failStroke,
        width: 1.75,
        dash: [5, 4],
      }),
  },
];
