import { interpolateNumber } from 'd3-interpolate';
import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { flightPathFraction } from '../drawing/flight-progress.ts';
import {
  drawGlyph,
  drawLostMessageMark,
  glyphColors,
  glyphKindOf,
  MESSAGE_GLYPHS,
} from '../drawing/glyphs.ts';
import { hexagonPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { pointOnRoute, type Route } from '../drawing/route.ts';
import type { Micros } from '../drawing/view-types.ts';
import { clientInstance, seatedInstances } from './instances.ts';
import type { LandingDisplayOptions, LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';
import { type InstanceRoutes, routeBetweenNodes } from './wires.ts';

/**
 * The kinds of message that travel from an instance to a storage node. Replies use the same wire in
 * reverse.
 */
const OUTBOUND_KINDS: readonly FlightView['kind'][] = ['redo', 'page-request', 'recovery'];
const INBOUND_KINDS: readonly FlightView['kind'][] = ['ack', 'page', 'refusal', 'recovery-answer'];
const PEER_KINDS: readonly FlightView['kind'][] = ['gossip', 'gossip-fill', 'hydration'];

/**
 * A trail covers the distance that its message traveled in this many seconds of wall-clock time.
 */
const TRAIL_SECONDS = 0.26;
const TRAIL_POINTS = 9;
/** The duration of the quorum ripple, in seconds of wall-clock time. */
const RIPPLE_SECONDS = 1.1;
const rippleScale = interpolateNumber(1, 4.4);
const rippleAlpha = interpolateNumber(0.7, 0);
const rippleWidth = interpolateNumber(3.5, 0.5);

/** The routes that messages travel along, computed once per layout. */
export interface LandingRoutes {
  readonly wires: readonly Route[];
  readonly instances: Readonly<Record<Az, InstanceRoutes>>;
}

/** A route and the direction of travel along it. */
export interface DirectedRoute {
  readonly route: Route;
  readonly isReversed: boolean;
}

/**
 * Returns the route that a message travels along, or null if the landing scene does not show the
 * message.
 */
export function routeForFlight(
  { kind, fromHost, toHost }: FlightView,
  moment: LandingMoment,
  hosts: readonly string[],
  routes: LandingRoutes,
  layout: LandingLayout,
): DirectedRoute | null {
  const [from, to] = [hosts.indexOf(fromHost), hosts.indexOf(toHost)];
  const wire = (id: string, k: number, isReversed: boolean): DirectedRoute | null => {
    const instance = seatedInstances(moment).find((each) => each.id === id);
    // The six copies of a record start at the hexagon, because at the writer they would look like one.
    const isQuorumMessage = kind === 'redo' || kind === 'ack';
    const route = isQuorumMessage
      ? routes.wires[k]
      : instance && routes.instances[instance.az].toNodes[k];
    return route ? { route, isReversed } : null;
  };
  if (OUTBOUND_KINDS.includes(kind)) return wire(fromHost, to, false);
  if (INBOUND_KINDS.includes(kind)) return wire(toHost, from, true);
  if (PEER_KINDS.includes(kind) && from >= 0 && to >= 0) {
    return { route: routeBetweenNodes(layout, from, to), isReversed: false };
  }
  const instance = clientInstance(moment);
  if (!instance) return null;
  const route = routes.instances[instance.az].fromClient;
  if (kind === 'query' && toHost === instance.id) return { route, isReversed: false };
  // A reply is drawn as a green check, which would read as a success next to a failure.
  const isServed = isNodeReachable(instance) && !moment.clientError;
  return kind === 'reply' && fromHost === instance.id && isServed
    ? { route, isReversed: true }
    : null;
}

function drawTrail(
  pen: Pen,
  flight: FlightView,
  route: DirectedRoute,
  { shownUs, rateUs }: LandingDisplayOptions,
): void {
  const points: number[] = [];
  for (let k = 0; k < TRAIL_POINTS; k++) {
    const sampleUs = shownUs - (rateUs * TRAIL_SECONDS * k) / (TRAIL_POINTS - 1);
    const { x, y } = flightPosition(route, flight, sampleUs);
    points.push(x, y);
    if (sampleUs <= flight.sentUs) break;
  }
  const { stroke } = glyphColors(pen.colors, MESSAGE_GLYPHS[glyphKindOf(flight)].color);
  pen.items.push({
    kind: 'tail',
    id: `${flight.id}.tail`,
    role: 'tail',
    of: String(flight.id),
    points,
    stroke,
    width: 10,
  });
}

export function flightPosition(
  { route, isReversed }: DirectedRoute,
  flight: FlightView,
  atUs: Micros,
) {
  const progress = flightPathFraction(flight, atUs);
  return pointOnRoute(route, isReversed ? 1 - progress : progress);
}

/**
 * Draws an in-flight message and its trail at the displayed time. A lost message turns into a cross
 * just before it disappears.
 */
export function drawFlight(
  pen: Pen,
  flight: FlightView,
  route: DirectedRoute,
  options: LandingDisplayOptions,
  scale: number,
): void {
  const { x, y } = flightPosition(route, flight, options.shownUs);
  const lossProgress =
    flight.lost === null ? 0 : flightPathFraction(flight, options.shownUs) / flight.reach;
  if (!options.reducedMotion && lossProgress < 0.9) drawTrail(pen, flight, route, options);
  pen.withOwner(String(flight.id), 1, () => {
    if (lossProgress < 0.9) drawGlyph(pen, glyphKindOf(flight), x, y, { scale });
    else drawLostMessageMark(pen, x, y, 1);
  });
}

/**
 * Returns the messages to draw. A page read hides all other messages, and stepping through a write
 * hides the redo and acks of earlier writes.
 */
export function visibleFlights({
  view,
  page,
  write,
  stepping,
}: LandingMoment): readonly FlightView[] {
  if (page) return view.flights.filter(({ kind }) => kind === 'page-request' || kind === 'page');
  if (!stepping || !write) return view.flights;
  const first = write.records[0] ?? Infinity;
  return view.flights.filter(
    ({ kind, last }) => (kind !== 'redo' && kind !== 'ack') || (last ?? first) >= first,
  );
}

export function drawVisibleFlights(
  pen: Pen,
  moment: LandingMoment,
  hosts: readonly string[],
  routes: LandingRoutes,
  layout: LandingLayout,
  options: LandingDisplayOptions,
): void {
  const scale = layout.narrow ? 1.15 : 1.5;
  for (const flight of visibleFlights(moment)) {
    const route = routeForFlight(flight, moment, hosts, routes, layout);
    if (route) drawFlight(pen, flight, route, options, scale);
  }
}

/** Returns when the latest write became durable, or null if there should be no ripple. */
function durableAtUs({ write, page, group, stepping }: LandingMoment): Micros | null {
  // Stepping pauses time, which would leave the ripple frozen on screen.
  return page || stepping || !group.writesOk ? null : (write?.stages[3]?.timeUs ?? null);
}

/**
 * Draws a hexagon that expands and fades when a write reaches its quorum, so that the moment is
 * visible from the back of a lecture hall.
 */
export function drawQuorumRipple(
  pen: Pen,
  moment: LandingMoment,
  { center, r }: LandingLayout,
  { shownUs, rateUs, reducedMotion }: LandingDisplayOptions,
): void {
  const sinceUs = durableAtUs(moment);
  if (sinceUs === null || reducedMotion) return;
  const progress = (shownUs - sinceUs) / (rateUs * RIPPLE_SECONDS);
  if (progress < 0 || progress >= 1) return;
  pen.withOwner('wave', rippleAlpha(progress), () =>
    pen.path('outline', 'light', hexagonPath(r), [center.x, center.y, rippleScale(progress)], {
      stroke: pen.colors.ackStroke,
      width: rippleWidth(progress),
    }),
  );
}
