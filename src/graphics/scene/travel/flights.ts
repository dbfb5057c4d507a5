import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import { dimStrength, isAside, isFolded, isLit } from '../drawing/attention.ts';
import { drawGlyph, drawLoss, glyphs, tint } from '../drawing/glyphs.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { type Airborne, airborne, trail } from './flight-path.ts';
import { progress } from './progress.ts';
import { isOnStage } from './routes.ts';

/** One or more messages of a kind so close on one way that they are drawn as one. */
export interface Bundle extends Airborne {
  readonly count: number;
}

/** Messages of a kind on one edge closer than this share of the way make one bundle. */
const CLOSE = 0.08;

/** At level 0 every message is its own bundle; above, those that would cover each other are one. */
export function bundlesOf(
  flights: readonly FlightView[],
  layout: ClusterLayout,
  shownUs: Micros,
  display: DisplayOptions,
): readonly Bundle[] {
  if (display.lod === 0) {
    return flights.map((flight) => ({ ...airborne(flight, layout, shownUs), count: 1 }));
  }
  const found = new Map<string, { readonly flight: FlightView; count: number }>();
  for (const flight of flights) {
    const place = Math.floor(progress(flight, shownUs) / CLOSE);
    const key = `${flight.kind}|${flight.from}|${flight.to}|${flight.toHost}|${place}`;
    const isFollowed = display.followedTxn !== null && flight.txns.includes(display.followedTxn);
    const same = isFollowed ? undefined : found.get(key);
    if (same) same.count++;
    else found.set(isFollowed ? `${key}|${flight.id}` : key, { flight, count: 1 });
  }
  return [...found.values()].map(({ flight, count }) => ({
    ...airborne(flight, layout, shownUs),
    count,
  }));
}

/** What flies along wires that are drawn already: records and answers of the group at hand, and the log stream. */
const ON_WIRES: readonly FlightView['kind'][] = ['redo', 'ack', 'recovery', 'recovery-answer'];

function hasWire({ kind, group, lost }: FlightView, focus: DisplayOptions['focusGroup']): boolean {
  if (lost !== null) return false;
  return kind === 'stream' || (ON_WIRES.includes(kind) && (focus === 'all' || group === focus));
}

function drawRoute(pen: Pen, { flight, route }: Bundle, focus: DisplayOptions['focusGroup']): void {
  if (hasWire(flight, focus)) return;
  const { line, color } = glyphs[flight.kind];
  if (line === 'dotted') {
    const { stroke } = tint(pen.colors, color);
    pen.poly('way', 'edge', route.samples, { stroke, width: 1.25, dash: [0.5, 4.5] });
  } else if (color !== 'plain' && flight.kind !== 'reply')
    pen.poly('way', 'edge', route.samples, { stroke: pen.colors.wire, width: 1 });
}

/** Marks are as large as on the first stage, and smaller on a phone. */
const SCALE = { narrow: 1.2, wide: 1.5 } as const;
const TAIL_PX = 6;

function drawTail(pen: Pen, bundle: Bundle, shownUs: Micros, scale: number): void {
  const { kind } = bundle.flight;
  const { line, color } = glyphs[kind];
  if (line === 'dotted' && kind !== 'stream') return;
  pen.items.push({
    kind: 'tail',
    id: `${bundle.flight.id}.tail`,
    role: 'tail',
    points: trail(bundle, shownUs),
    stroke: tint(pen.colors, color).fill,
    width: TAIL_PX * scale,
    alpha: pen.alpha * (1 - bundle.doom),
  });
}

function drawOne(pen: Pen, bundle: Bundle, shownUs: Micros, scale: number): void {
  const { flight, at, doom } = bundle;
  drawTail(pen, bundle, shownUs, scale);
  pen.for(String(flight.id), 1 - doom, () => {
    const back = flight.undoes > 0 && flight.undoes === flight.count;
    drawGlyph(pen, flight.kind, at.x, at.y, { scale, back });
  });
  if (doom > 0) drawLoss(pen, at.x, at.y, doom);
}

/** Behind the other messages fly those of the background; acknowledgements are never covered. */
const ORDER: readonly FlightView['kind'][] = [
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

/** Draws the messages in flight and returns what it drew, for labels. */
export function drawFlights(
  pen: Pen,
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  display: DisplayOptions,
): readonly Bundle[] {
  const shown = view.flights.filter(
    (flight) => !isFolded(flight, display) && isOnStage(layout, flight),
  );
  const bundles = [...bundlesOf(shown, layout, shownUs, display)].sort(
    (a, b) => ORDER.indexOf(a.flight.kind) - ORDER.indexOf(b.flight.kind),
  );
  const scale = SCALE[layout.narrow ? 'narrow' : 'wide'];
  const dim = dimStrength(display) * 0.6;
  for (const bundle of bundles) {
    const { flight } = bundle;
    const strength = isLit(flight, display) ? 1 : dim;
    const ownerId = String(flight.id);
    pen.for(ownerId, strength * 0.5, () => {
      drawRoute(pen, bundle, display.focusGroup);
    });
  }
  for (const bundle of bundles) {
    const strength = isLit(bundle.flight, display) ? (isAside(bundle.flight) ? 0.6 : 1) : dim;
    pen.for(String(bundle.flight.id), strength, () => {
      drawOne(pen, bundle, shownUs, scale);
    });
  }
  return bundles;
}
