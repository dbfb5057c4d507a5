import { pointRadial } from 'd3-shape';
import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { glyphColors, MESSAGE_GLYPHS } from '../drawing/glyphs.ts';
import { isHiddenTraffic } from '../drawing/highlight.ts';
import type { Pen } from '../drawing/pen.ts';
import { pointOnRoute } from '../drawing/route.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { hasVisibleEndpoints, messageRoute } from './routes.ts';

interface EdgeTraffic {
  readonly flight: FlightView;
  messages: number;
  records: number;
}

/**
 * Counts the messages and records in flight for each combination of message kind, sender and
 * receiver.
 */
export function groupFlightsByEdge(flights: readonly FlightView[]): readonly EdgeTraffic[] {
  const edges = new Map<string, EdgeTraffic>();
  for (const flight of flights) {
    const key = `${flight.kind}|${flight.from}|${flight.to}|${flight.toHost}`;
    const existing = edges.get(key);
    if (existing) {
      existing.messages++;
      existing.records += flight.count;
    } else edges.set(key, { flight, messages: 1, records: flight.count });
  }
  return [...edges.values()];
}

/**
 * Draws an edge as a dashed ribbon whose width grows with the records in flight. The dashes move
 * with wall-clock time.
 */
function drawRibbon(
  pen: Pen,
  edge: EdgeTraffic,
  layout: ClusterLayout,
  display: DisplayOptions,
): void {
  const glyph = MESSAGE_GLYPHS[edge.flight.kind];
  const { stroke } = glyphColors(pen.colors, glyph.color);
  const route = messageRoute(layout, edge.flight);
  const width = Math.min(7, 1.25 + Math.log2(1 + edge.records));
  pen.items.push({
    kind: 'poly',
    id: `${edge.flight.id}.ribbon`,
    role: 'flight',
    of: String(edge.flight.id),
    points: route.samples,
    stroke,
    width,
    dash: glyph.line === 'dotted' ? [1, 8] : [10, 8],
    dashOffset: -display.dashOffsetPx,
    alpha: glyph.line === 'solid' ? 0.8 : 0.55,
  });
}

/** Draws an edge without animation, as a highlighted line with an arrowhead and a message count. */
function drawStaticArrow(pen: Pen, edge: EdgeTraffic, layout: ClusterLayout): void {
  const { flight, messages } = edge;
  const glyph = MESSAGE_GLYPHS[flight.kind];
  const { stroke, text } = glyphColors(pen.colors, glyph.color);
  const route = messageRoute(layout, flight);
  const end = pointOnRoute(route, 0.97);
  const before = pointOnRoute(route, 0.92);
  const backwards = Math.atan2(before.x - end.x, end.y - before.y);
  const wing = (offset: number) => {
    const [dx, dy] = pointRadial(backwards + offset, 7);
    return [end.x + dx, end.y + dy];
  };
  pen.withOwner(String(flight.id), 1, () => {
    pen.poly('lamp', 'flight', route.samples, {
      stroke,
      width: 1.75,
      ...(glyph.line === 'dotted' ? { dash: [1, 4] } : {}),
    });
    pen.poly('arrow', 'mark', [...wing(0.5), end.x, end.y, ...wing(-0.5)], { stroke, width: 1.75 });
    if (messages > 1) {
      const { x, y } = pointOnRoute(route, 0.5);
      pen.text('count', `×${messages}`, x, y - 5, { face: 'figure', fill: text, align: 'center' });
    }
  });
}

/**
 * Draws the total traffic on each edge instead of individual messages. Used at detail levels 2 and
 * 3.
 */
export function drawEdgeTraffic(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  display: DisplayOptions,
): void {
  const visible = view.flights.filter(
    (flight) => !isHiddenTraffic(flight, display) && hasVisibleEndpoints(layout, flight),
  );
  for (const edge of groupFlightsByEdge(visible)) {
    if (display.lod === 2) drawRibbon(pen, edge, layout, display);
    else drawStaticArrow(pen, edge, layout);
  }
}
