/**
 * Draws the messages in flight in the cluster view. A message's position depends only on the layout
 * and the simulated time, so playback can pause, seek and reverse.
 *
 * `routes.ts` and `segment-wires.ts` compute the `Route` between two endpoints, and
 * `flight-path.ts` places a message on it. This file draws one glyph per message (detail level 0)
 * or per bundle of nearby messages (level 1). At levels 2 and 3, `streams.ts` draws the total
 * traffic of each edge instead. Other files in this folder draw labels, segment hydration and page
 * reconstruction.
 */
import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { flightTimeFraction } from '../drawing/flight-progress.ts';
import {
  drawGlyph,
  drawLostMessageMark,
  glyphColors,
  glyphKindOf,
  MESSAGE_GLYPHS,
} from '../drawing/glyphs.ts';
import {
  dimAlpha,
  isBackgroundTraffic,
  isFlightHighlighted,
  isHiddenTraffic,
} from '../drawing/highlight.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { type FlightPosition, flightPositionAt, trailPoints } from './flight-path.ts';
import { hasVisibleEndpoints } from './routes.ts';

/**
 * One or more messages of the same kind that are close together on a route and are drawn as one
 * glyph.
 */
export interface FlightBundle extends FlightPosition {
  readonly count: number;
}

/**
 * Routes are divided into buckets of this fraction of their length. Messages of one kind in the
 * same bucket form a bundle.
 */
const BUNDLE_FRACTION = 0.08;

/**
 * Merges messages that would overlap into bundles. At detail level 0, every message is its own
 * bundle.
 */
export function bundleFlights(
  flights: readonly FlightView[],
  layout: ClusterLayout,
  shownUs: Micros,
  display: DisplayOptions,
): readonly FlightBundle[] {
  if (display.lod === 0) {
    return flights.map((flight) => ({ ...flightPositionAt(flight, layout, shownUs), count: 1 }));
  }
  const byKey = new Map<string, { readonly flight: FlightView; count: number }>();
  for (const flight of flights) {
    const bucket = Math.floor(flightTimeFraction(flight, shownUs) / BUNDLE_FRACTION);
    const key = `${flight.kind}|${flight.from}|${flight.to}|${flight.toHost}|${bucket}`;
    const isFollowed = display.followedTxn !== null && flight.txns.includes(display.followedTxn);
    const existing = isFollowed ? undefined : byKey.get(key);
    if (existing) existing.count++;
    else byKey.set(isFollowed ? `${key}|${flight.id}` : key, { flight, count: 1 });
  }
  return [...byKey.values()].map(({ flight, count }) => ({
    ...flightPositionAt(flight, layout, shownUs),
    count,
  }));
}

/**
 * The message kinds that travel along the wires between the writer and its segments. Those wires
 * are already drawn for the focused group.
 */
const WIRED_KINDS: readonly FlightView['kind'][] = ['redo', 'ack', 'recovery', 'recovery-answer'];

function hasWire({ kind, group, lost }: FlightView, focus: DisplayOptions['focusGroup']): boolean {
  if (lost !== null) return false;
  return kind === 'stream' || (WIRED_KINDS.includes(kind) && (focus === 'all' || group === focus));
}

function drawRoute(
  pen: Pen,
  { flight, route }: FlightBundle,
  focus: DisplayOptions['focusGroup'],
): void {
  if (hasWire(flight, focus)) return;
  const { line, color } = MESSAGE_GLYPHS[flight.kind];
  if (line === 'dotted') {
    const { stroke } = glyphColors(pen.colors, color);
    pen.poly('way', 'edge', route.samples, { stroke, width: 1.25, dash: [0.5, 4.5] });
  } else if (color !== 'plain' && flight.kind !== 'reply')
    pen.poly('way', 'edge', route.samples, { stroke: pen.colors.wire, width: 1 });
}

/** Glyphs are the same size as on the landing page, and smaller on narrow screens. */
const GLYPH_SCALE = { narrow: 1.2, wide: 1.5 } as const;
const TAIL_PX = 6;

function drawTail(pen: Pen, bundle: FlightBundle, shownUs: Micros, scale: number): void {
  const kind = glyphKindOf(bundle.flight);
  const { line, color } = MESSAGE_GLYPHS[kind];
  if (line === 'dotted' && kind !== 'stream') return;
  pen.items.push({
    kind: 'tail',
    id: `${bundle.flight.id}.tail`,
    role: 'tail',
    points: trailPoints(bundle, shownUs),
    stroke: glyphColors(pen.colors, color).fill,
    width: TAIL_PX * scale,
    alpha: pen.alpha * (1 - bundle.lossProgress),
  });
}

function drawBundle(pen: Pen, bundle: FlightBundle, shownUs: Micros, scale: number): void {
  const { flight, at, lossProgress } = bundle;
  drawTail(pen, bundle, shownUs, scale);
  pen.withOwner(String(flight.id), 1 - lossProgress, () => {
    const isUndo = flight.undoes > 0 && flight.undoes === flight.count;
    drawGlyph(pen, glyphKindOf(flight), at.x, at.y, { scale, isUndo });
  });
  if (lossProgress > 0) drawLostMessageMark(pen, at.x, at.y, lossProgress);
}

/**
 * The order in which message kinds are drawn, from back to front. Background traffic comes first.
 * Acks come near the end, so that other traffic does not cover them.
 */
const DRAW_ORDER: readonly FlightView['kind'][] = [
  'heartbeat',
  'backup',
  'gossip',
  'gossip-fill',
  'hydration',
  'order',
  'feedback',
  'stream',
  'query',
  'recovery',
  'recovery-answer',
  'redo',
  'page-request',
  'page',
  'refusal',
  'ack',
  'reply',
];

/**
 * Draws the messages in flight and returns the drawn bundles, so that the caller can label them.
 */
export function drawFlights(
  pen: Pen,
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  display: DisplayOptions,
): readonly FlightBundle[] {
  const visible = view.flights.filter(
    (flight) => !isHiddenTraffic(flight, display) && hasVisibleEndpoints(layout, flight),
  );
  const bundles = [...bundleFlights(visible, layout, shownUs, display)].sort(
    (a, b) => DRAW_ORDER.indexOf(a.flight.kind) - DRAW_ORDER.indexOf(b.flight.kind),
  );
  const scale = GLYPH_SCALE[layout.narrow ? 'narrow' : 'wide'];
  const dim = dimAlpha(display) * 0.6;
  for (const bundle of bundles) {
    const { flight } = bundle;
    const opacity = isFlightHighlighted(flight, display) ? 1 : dim;
    const ownerId = String(flight.id);
    pen.withOwner(ownerId, opacity * 0.5, () => {
      drawRoute(pen, bundle, display.focusGroup);
    });
  }
  for (const bundle of bundles) {
    const opacity = isFlightHighlighted(bundle.flight, display)
      ? isBackgroundTraffic(bundle.flight)
        ? 0.6
        : 1
      : dim;
    pen.withOwner(String(bundle.flight.id), opacity, () => {
      drawBundle(pen, bundle, shownUs, scale);
    });
  }
  return bundles;
}
