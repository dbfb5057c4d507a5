import type { FlightKind } from '../../../sim/aurora/view/view.ts';
import { drawGlyph, drawLostMessageMark, glyphColors, MESSAGE_GLYPHS } from '../drawing/glyphs.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { drawQuorumBadge } from '../drawing/quorum-badge.ts';
import type { SpacetimeDiagram } from './diagram.ts';
import { visibleOutages } from './frame.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

const messageSwatch =
  (kind: FlightKind, dash: readonly number[] = []): LegendEntry['draw'] =>
  (pen, { x, y }) => {
    const { stroke } = glyphColors(pen.colors, MESSAGE_GLYPHS[kind].color);
    pen.lines('line', 'flight', [x - 16, y - 5, x + 10, y + 4], { stroke, width: 1.5, dash });
    drawGlyph(pen, kind, x + 10, y + 4, { scale: 0.8 });
  };

interface DiagramEntry extends LegendEntry {
  isDrawn(layout: SpacetimeLayout): boolean;
}

const hasMessage =
  (...kinds: FlightKind[]): DiagramEntry['isDrawn'] =>
  ({ messages }) =>
    messages.some(({ message }) => kinds.includes(message.kind));

export const SPACETIME_LEGEND: readonly DiagramEntry[] = [
  {
    name: 'Redo records',
    isDrawn: hasMessage('redo'),
    description: 'sent from the writer to a storage node; the thick bar is the disk write',
    draw: messageSwatch('redo'),
  },
  {
    name: 'Acknowledgment',
    isDrawn: hasMessage('ack'),
    description: 'sent from a storage node to the writer',
    draw: messageSwatch('ack'),
  },
  {
    name: 'Round trip',
    isDrawn: ({ write }) => !!write?.commit.acks.length,
    description: 'shaded if it counted toward the write quorum, gray and dashed if it ended later',
    draw: (pen, { x, y }) => {
      const gradient = { fill: pen.colors.redo, fade: pen.colors.ack };
      pen.polygon('sail', 'edge', [x - 16, y + 8, x + 4, y - 8, x + 16, y + 8], gradient);
    },
  },
  {
    name: 'Durable',
    isDrawn: ({ write }) => !!write?.commit.durableUs,
    description: 'the VDL reaches this write; green sectors are the nodes that formed the quorum',
    draw: (pen, middle) => drawQuorumBadge(pen, middle, 10, [...'abde']),
  },
  {
    name: 'Page read',
    isDrawn: hasMessage('page'),
    description: 'an instance requests a page, and a storage node returns it',
    draw: messageSwatch('page'),
  },
  {
    name: 'Gossip',
    isDrawn: hasMessage('gossip'),
    description: 'storage nodes compare logs and fill each other’s gaps',
    draw: messageSwatch('gossip', [1.5, 3]),
  },
  {
    name: 'Lost message',
    isDrawn: ({ messages }) => messages.some(({ message }) => message.isMissed),
    description: 'the cross marks where it was dropped, or the machine that could not take it',
    draw: (pen, { x, y }) => drawLostMessageMark(pen, x, y),
  },
  {
    name: 'Delayed read',
    isDrawn: ({ events }) => events.some(({ event }) => event.action === 'read held'),
    description:
      'a replica held a read until it had caught up with the writes that the session must see',
    draw: (pen, { x, y }) =>
      pen.lines('held', 'edge', [x - 14, y, x + 14, y], {
        stroke: pen.colors.page,
        width: 8,
        alpha: 0.7,
      }),
  },
  {
    name: 'Down',
    isDrawn: (layout) => visibleOutages(layout).length > 0,
    description: 'a storage node or instance is out of service for this interval',
    draw: (pen, { x, y }) =>
      pen.lines('down', 'state', [x - 16, y, x + 16, y], {
        stroke: pen.colors.failStroke,
        width: 1.75,
        dash: [5, 4],
      }),
  },
];

/** Limits an export's legend to the symbols in its picture. */
export function withLegend(diagram: SpacetimeDiagram): SpacetimeDiagram {
  const legendNames = SPACETIME_LEGEND.flatMap(({ name, isDrawn }) =>
    isDrawn(diagram.layout) ? name : [],
  );
  return { ...diagram, scene: { ...diagram.scene, legendNames } };
}
