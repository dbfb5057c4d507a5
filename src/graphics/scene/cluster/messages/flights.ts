/**
 * Draws the messages in flight. A message's position depends only on the layout and the simulated
 * time, so playback can pause, seek and reverse.
 */

import { scaleLinear } from 'd3-scale';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { PageValue } from '../../../../analysis/cluster/value-model.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { clamp, rect } from '../../drawing/geometry.ts';
import {
  drawGlyph,
  drawLostMessageMark,
  glyphColors,
  glyphKindOf,
  MESSAGE_GLYPHS,
} from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Route } from '../../drawing/route.ts';
import type { ClusterDisplay } from '../display.ts';
import { CLIENT, fromMemory, routeBetween, wireColumnPx } from '../layout/routes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawChevron, drawPageIcon, isDurableIn, redoPen } from '../marks.ts';
import { readWiresOf } from '../replicas/read-wires.ts';
import { drawValueMessage } from '../values/message.ts';
import { wiresOf } from '../wires.ts';
import { flightPathFraction, type Progress, progressOf } from './progress.ts';

export interface RoutedFlight {
  readonly flight: FlightView;
  readonly route: Route;
  /** False if the route has no standing wire, and must be drawn with the message. */
  readonly hasWire: boolean;
  /** True if a lesson names its wire, so that the message must pass beside that label. */
  readonly hasWireLabel?: boolean;
  /** True for a page to which its node applied redo records. */
  readonly isRebuilt?: boolean;
  /** True if it carries redo, or a page, with nothing that has yet to become durable. */
  readonly isDurable: boolean;
  /** The followed row, if the message carries it. */
  readonly carries?: PageValue | undefined;
  /** True if its VDL lets a replica apply the followed record. */
  readonly isDurableNotice?: boolean;
  readonly progress: Progress;
}

export interface PlacedFlight extends RoutedFlight, Point {
  readonly fraction: number;
  /** True once a lost message has gone as far as it will. */
  readonly isLost: boolean;
  /** Set if the message is drawn with the value that it carries. */
  readonly valueBox?: Rect;
}

/** False for a point behind an opened machine. */
export type IsUncovered = (at: Point) => boolean;

const TRAIL = { px: 70, points: 6 };
/** A lost message turns into a cross after this share of its flight. */
const LOSS_SHARE = 0.8;
/** With more messages than this, those of one kind that are close together are drawn as one. */
const MAX_GLYPHS = 60;
const BUNDLES_PER_ROUTE = 8;
const MAX_RECORD_BARS = 3;
/** These messages are larger, and have a trail. */
const MAIN_KINDS: readonly FlightView['kind'][] = ['redo', 'ack', 'page', 'recovery-answer'];
/** A message starts small, because the wires leave the writer close together. */
const sizeAtPx = scaleLinear([0, 70], [0.55, 1]).clamp(true);

/** One dot stands for all clients. A statement that a replica forwards joins two instances. */
function endsOf(
  { kind, fromHost, toHost }: FlightView,
  { instances }: ClusterLayout,
): readonly [string, string] {
  if (kind === 'query' && !instances.has(fromHost)) return [CLIENT, toHost];
  return kind === 'reply' && !instances.has(toHost) ? [fromHost, CLIENT] : [fromHost, toHost];
}

function carriedValue({ row, log }: ClusterModel, { id }: FlightView): PageValue | undefined {
  const value = row?.carried[id];
  if (value === undefined) return value;
  const record = log.valueRecord;
  return { value, isChanged: value === record?.value, isDurable: record?.isDurable ?? false };
}

/** A record for a replica stays amber, because only a later message says that it is durable. */
const carriesDurable = ({ log }: ClusterModel, { kind, last, count }: FlightView): boolean =>
  kind === 'page' ||
  ((kind === 'redo' || (kind === 'stream' && count === 0)) && isDurableIn(log, last ?? 0));

/** Returns the messages whose sender and receiver are both in the picture. */
export function routeFlights(model: ClusterModel, layout: ClusterLayout): readonly RoutedFlight[] {
  const { flights, client, services } = model;
  const wired = new Set(
    [...wiresOf(model), ...readWiresOf(model).map(({ to }) => ({ from: CLIENT, to }))].flatMap(
      ({ from, to }) => [`${from} ${to}`, `${to} ${from}`],
    ),
  );
  const rebuilding = model.zones.flatMap(({ nodes }) =>
    nodes.flatMap(({ id, rebuild }) => (rebuild?.applied.length ? id : [])),
  );
  const hasWireLabel = model.zones.some(({ instances }) =>
    instances.some((each) => each.hasWireLabels),
  );
  const isAbsent = (id: string): boolean =>
    id === CLIENT ? !client : layout.services.has(id) && !services.some((each) => each.id === id);
  return flights.flatMap((flight) => {
    const ends = endsOf(flight, layout);
    if (ends.some(isAbsent)) return [];
    const clientOf = (ends.includes(CLIENT) && client?.instanceId) || '';
    const wire = routeBetween(layout, ...ends, clientOf);
    const route =
      wire && flight.kind === 'page' ? fromMemory(wire, layout.nodes.get(ends[0])) : wire;
    if (!route) return [];
    return {
      flight,
      route,
      hasWire:
        wired.has(ends.join(' ')) || ends.includes((clientOf && client?.queriedId) ?? clientOf),
      isRebuilt: rebuilding.includes(flight.fromHost),
      hasWireLabel,
      isDurable: carriesDurable(model, flight),
      carries: carriedValue(model, flight),
      isDurableNotice: !!model.row?.durableNotices.includes(flight.id),
      progress: progressOf(flight, route, layout, !!model.hasHeadStart),
    };
  });
}

export function placeFlights(
  flights: readonly RoutedFlight[],
  { shownUs }: ClusterDisplay,
): readonly PlacedFlight[] {
  const bundles = new Set<string>();
  return flights.flatMap((routed) => {
    const { flight, route, progress } = routed;
    const share = flightPathFraction(flight, shownUs);
    const fraction = progress(share);
    if (flights.length > MAX_GLYPHS) {
      const key = `${flight.kind} ${flight.fromHost} ${flight.toHost} ${Math.floor(fraction * BUNDLES_PER_ROUTE)}`;
      if (bundles.has(key)) return [];
      bundles.add(key);
    }
    const isLost = flight.lost !== null && share >= flight.reach * LOSS_SHARE;
    return { ...routed, ...route.pointAt(fraction), fraction, isLost };
  });
}

function drawTrail(
  pen: Pen,
  { flight, route, fraction }: PlacedFlight,
  stroke: string,
  width: number,
  isUncovered: IsUncovered,
): void {
  const length = Math.min(fraction, TRAIL.px / route.length);
  const points: number[] = [];
  for (let k = 0; k < TRAIL.points; k++) {
    const { x, y } = route.pointAt(fraction - (length * k) / (TRAIL.points - 1));
    if (!isUncovered({ x, y })) break;
    points.push(x, y);
  }
  if (points.length < 4) return;
  const id = String(flight.id);
  pen.items.push({
    kind: 'tail',
    id: `${id}.tail`,
    role: 'tail',
    of: id,
    points,
    stroke,
    width,
    alpha: pen.alpha,
  });
}

const isBatch = (flight: FlightView): boolean =>
  glyphKindOf(flight) === 'redo' || (flight.kind === 'gossip-fill' && flight.count > 0);

/** A batch is drawn as its records, so that they look the same on the wire and in a log. */
function drawBatch(pen: Pen, { flight, x, y }: PlacedFlight, scale: number): void {
  const { fill, stroke } = glyphColors(pen.colors, MESSAGE_GLYPHS[flight.kind].color);
  const count = Math.max(1, Math.min(MAX_RECORD_BARS, flight.count));
  const [pitch, h] = [5.2 * scale, 12 * scale];
  for (let k = 0; k < count; k++) {
    const bar = rect(x + (k - count / 2) * pitch - 0.5, y - h / 2, pitch + 1, h);
    const isMiddle = k === Math.floor(count / 2);
    const name = isMiddle ? 'glyph' : `record-${k}`;
    drawChevron(pen, name, bar, { fill, stroke, width: 1 }, isMiddle ? 'flight' : 'mark');
  }
}

function drawRoute(pen: Pen, { flight, route }: PlacedFlight): void {
  const { line, color } = MESSAGE_GLYPHS[flight.kind];
  const style =
    line === 'dotted'
      ? { stroke: glyphColors(pen.colors, color).stroke, dash: [2, 4] }
      : { stroke: pen.colors.ghost };
  pen.poly('way', 'edge', route.samples, { ...style, width: 1.25, alpha: 0.55 });
}

/** Messages are larger where the wires have more space. */
function mainGlyphScale({ flight, route, fraction }: PlacedFlight, layout: ClusterLayout): number {
  const scale = clamp(wireColumnPx(layout) / 115, 1.1, 1.75);
  return flight.kind === 'redo' ? scale * sizeAtPx(fraction * route.length) : scale;
}

/** Inside a node, a page must fit in the lane. */
const pageIconPx = ({ x }: Point, { nodeX, routeToTile }: ClusterLayout, scale: number): number =>
  x > nodeX && !routeToTile ? 17 : 19 * scale;

function drawMessage(
  pen: Pen,
  placed: PlacedFlight,
  layout: ClusterLayout,
  hasTrail: boolean,
  isUncovered: IsUncovered,
): void {
  const { flight, x, y, isLost, valueBox } = placed;
  const kind = glyphKindOf(flight);
  const { fill, stroke } = glyphColors(pen.colors, MESSAGE_GLYPHS[kind].color);
  const isMain = MAIN_KINDS.includes(kind) || isBatch(flight);
  const scale = isMain ? mainGlyphScale(placed, layout) : 1.15;
  if (isLost) {
    pen.circle('glyph', 'flight', x, y, 10, {
      fill: pen.colors.card,
      stroke: pen.colors.failStroke,
      width: 1.5,
    });
    drawLostMessageMark(pen, x, y);
    return;
  }
  if (hasTrail && isMain) drawTrail(pen, placed, fill, 7 * scale, isUncovered);
  const isUndo = flight.undoes > 0 && flight.undoes === flight.count;
  if (valueBox) drawValueMessage(pen, placed, valueBox);
  else if (isBatch(flight) && !isUndo) drawBatch(pen, placed, scale);
  else if (kind === 'page')
    drawPageIcon(pen, 'glyph', placed, pageIconPx(placed, layout, scale), {
      stroke,
      isChanged: placed.isRebuilt ?? false,
    });
  else drawGlyph(pen, kind, x, y, { scale, isUndo });
}

export function drawFlights(
  pen: Pen,
  flights: readonly PlacedFlight[],
  layout: ClusterLayout,
  display: ClusterDisplay,
  isUncovered: IsUncovered,
): void {
  // On a phone, a route would be drawn across an opened machine, which takes the whole width.
  const machines = [...layout.nodes.values(), ...layout.instances.values()];
  const showsRoutes = !layout.isNarrow || !machines.some(({ isOpen }) => isOpen);
  for (const placed of flights) {
    const { id, kind } = placed.flight;
    const isFaint = kind === 'heartbeat' || kind === 'feedback';
    const opacity = isFaint ? 0.6 : 1;
    // A value's trail would cross the other messages' words.
    const hasTrail = !display.reducedMotion && !placed.valueBox;
    pen.withOwner(String(id), opacity, () => {
      if (showsRoutes && !placed.hasWire && !isFaint) drawRoute(pen, placed);
      drawMessage(redoPen(pen, placed.isDurable), placed, layout, hasTrail, isUncovered);
    });
  }
}
