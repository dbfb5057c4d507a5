import { interpolateNumber } from 'd3-interpolate';
import type { FlightView } from '../../../sim/aurora/view/view.ts';
import { drawGlyph, drawLoss, glyphs, tint } from '../drawing/glyphs.ts';
import { outlinePath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import { travelled } from '../travel/progress.ts';
import { pointOn, type Route } from '../travel/route.ts';
import type { LandingLayout } from './layout.ts';
import type { LandingDisplayOptions, LandingMoment } from './simple-moment.ts';
import { routeBetweenNodes } from './wires.ts';

/** What is shown between the quorum and a copy; the way back is the same way. */
const OUTWARD: readonly FlightView['kind'][] = ['redo', 'page-request', 'recovery'];
const INWARD: readonly FlightView['kind'][] = ['ack', 'page', 'refusal', 'recovery-answer'];
const AMONG: readonly FlightView['kind'][] = ['gossip', 'gossip-fill', 'hydration'];

/** A trail shows where its message was in this share of a second of the screen. */
const TAIL = 0.26;
const TAIL_POINTS = 9;
/** A wave lasts so much of a second of the screen. */
const WAVE = 1.1;
const waveScale = interpolateNumber(1, 4.4);
const waveAlpha = interpolateNumber(0.7, 0);
const waveWidth = interpolateNumber(3.5, 0.5);

/** The ways there are, made once for a layout. */
export interface LandingRoutes {
  readonly wires: readonly Route[];
  /** From the client down to the writer. */
  readonly client: Route;
}

/** A route, and whether it is gone from its end. */
export interface DirectedRoute {
  readonly route: Route;
  readonly back: boolean;
}

/** By which way a message goes; null for those that this picture leaves out. */
export function routeForFlight(
  { kind, fromHost, toHost }: FlightView,
  hosts: readonly string[],
  routes: LandingRoutes,
  layout: LandingLayout,
): DirectedRoute | null {
  const [from, to] = [hosts.indexOf(fromHost), hosts.indexOf(toHost)];
  const wire = (k: number, back: boolean): DirectedRoute | null => {
    const route = routes.wires[k];
    return route ? { route, back } : null;
  };
  if (OUTWARD.includes(kind)) return wire(to, false);
  if (INWARD.includes(kind)) return wire(from, true);
  if (AMONG.includes(kind) && from >= 0 && to >= 0) {
    return { route: routeBetweenNodes(layout, from, to), back: false };
  }
  if (kind === 'query') return { route: routes.client, back: false };
  return kind === 'reply' ? { route: routes.client, back: true } : null;
}

function drawTail(
  pen: Pen,
  flight: FlightView,
  route: DirectedRoute,
  { shownUs, rateUs }: LandingDisplayOptions,
): void {
  const points: number[] = [];
  for (let k = 0; k < TAIL_POINTS; k++) {
    const thenUs = shownUs - (rateUs * TAIL * k) / (TAIL_POINTS - 1);
    const { x, y } = placeOn(route, flight, thenUs);
    points.push(x, y);
    if (thenUs <= flight.sentUs) break;
  }
  const { stroke } = tint(pen.colors, glyphs[flight.kind].color);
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

export function placeOn({ route, back }: DirectedRoute, flight: FlightView, atUs: Micros) {
  const share = travelled(flight, atUs);
  return pointOn(route, back ? 1 - share : share);
}

/** A message on its way, where it is at this moment. */
export function drawFlight(
  pen: Pen,
  flight: FlightView,
  route: DirectedRoute,
  options: LandingDisplayOptions,
  scale: number,
): void {
  const { x, y } = placeOn(route, flight, options.shownUs);
  const doom = flight.lost === null ? 0 : travelled(flight, options.shownUs) / flight.reach;
  if (!options.reducedMotion && doom < 0.9) drawTail(pen, flight, route, options);
  pen.for(String(flight.id), 1, () => {
    if (doom < 0.9) drawGlyph(pen, flight.kind, x, y, { scale });
    else drawLoss(pen, x, y, 1);
  });
}

/** A step shows only its own messages: no writes during a read, and no late acks for the previous write. */
export function flightsShown({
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

/** All messages that this picture shows. */
export function drawTravellers(
  pen: Pen,
  moment: LandingMoment,
  hosts: readonly string[],
  routes: LandingRoutes,
  layout: LandingLayout,
  options: LandingDisplayOptions,
): void {
  const scale = layout.narrow ? 1.15 : 1.5;
  for (const flight of flightsShown(moment)) {
    const route = routeForFlight(flight, hosts, routes, layout);
    if (route) drawFlight(pen, flight, route, options, scale);
  }
}

/** When the newest write became durable; null while it has not. */
function durableUs({ write, page, group, stepping }: LandingMoment): Micros | null {
  // A step pauses time, which would freeze the wave across the picture.
  return page || stepping || !group.writesOk ? null : (write?.stages[3]?.timeUs ?? null);
}

/** The fourth answer is told to the last row of the room: an outline that grows and fades. */
export function drawWave(
  pen: Pen,
  moment: LandingMoment,
  { center, r }: LandingLayout,
  { shownUs, rateUs, reducedMotion }: LandingDisplayOptions,
): void {
  const sinceUs = durableUs(moment);
  if (sinceUs === null || reducedMotion) return;
  const share = (shownUs - sinceUs) / (rateUs * WAVE);
  if (share < 0 || share >= 1) return;
  pen.for('wave', waveAlpha(share), () =>
    pen.path('outline', 'light', outlinePath(r), [center.x, center.y, waveScale(share)], {
      stroke: pen.colors.ackStroke,
      width: waveWidth(share),
    }),
  );
}
