import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { rect } from '../drawing/geometry.ts';
import { glyphColors, MESSAGE_GLYPHS } from '../drawing/glyphs.ts';
import { isFlightHighlighted } from '../drawing/highlight.ts';
import { type LabelRequest, placeLabels } from '../drawing/labels.ts';
import type { Pen } from '../drawing/pen.ts';
import { formatLsnRangeWithCount } from '../drawing/quantity-text.ts';
import { pointOnRoute } from '../drawing/route.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { FlightBundle } from './flights.ts';

/**
 * Base label priority of each message kind. When space is short, lower priorities are dropped
 * first.
 */
const LABEL_PRIORITY: Partial<Record<FlightView['kind'], number>> = {
  page: 46,
  'page-request': 44,
  redo: 32,
  refusal: 48,
  hydration: 38,
  'recovery-answer': 36,
  recovery: 34,
  order: 22,
  ack: 30,
  stream: 20,
  'gossip-fill': 16,
  gossip: 12,
};

/**
 * Only messages that are lost, selected or hovered reach this priority. No base priority is this
 * high.
 */
const IMPORTANT_PRIORITY = 60;
/**
 * By default, only messages with at least this priority get a label. Routine traffic, such as redo
 * and acks, has a lower priority because its glyph is enough to identify it.
 */
const UNCOMMON_KIND_PRIORITY = 34;

const MAX_ANCHORS = 3;

const labelTextOf = ({ kind, label, first, last, count }: FlightView): string =>
  kind === 'refusal'
    ? `rejected${label ? `: ${label}` : ''}`
    : label || formatLsnRangeWithCount(first, last, count);

/** Messages sent together with the same content have the same key, so they share one label. */
const bundleKey = ({ kind, from, to, first, last, sentUs, id }: FlightView): string =>
  kind === 'redo' || kind === 'stream'
    ? `${kind}|${from}|${first}|${last}|${sentUs}`
    : `${kind}|${kind === 'ack' ? id : to}|${id}`;

function matchesEntity(flight: FlightView, entity: DisplayOptions['selection']): boolean {
  if (!entity) return false;
  if (entity.kind === 'record') {
    const lsn = Number(entity.id);
    return (flight.first ?? Number.POSITIVE_INFINITY) <= lsn && lsn <= (flight.last ?? -1);
  }
  if (entity.kind === 'transaction') return flight.txns.includes(Number(entity.id));
  return [flight.from, flight.to, flight.fromHost, flight.toHost].includes(entity.id);
}

function labelPriority(flight: FlightView, display: DisplayOptions): number {
  const rank = LABEL_PRIORITY[flight.kind] ?? 0;
  const boosts = [
    matchesEntity(flight, display.selection) ? 400 : 0,
    matchesEntity(flight, display.hover) ? 200 : 0,
    flight.lost === null ? 0 : 60,
  ];
  // The send time breaks ties in favor of newer messages. Its term is scaled to less than 1, so
  // that it never outweighs a difference in priority.
  return boosts.reduce((sum, step) => sum + step, rank) + (flight.sentUs % 1e9) / 1e10;
}

function labelRequestFor(
  bundles: readonly FlightBundle[],
  display: DisplayOptions,
  colors: SceneColors,
): LabelRequest | null {
  const [lead] = bundles;
  if (!lead) return null;
  const { flight } = lead;
  const lost = bundles.find(({ lossProgress }) => lossProgress > 0);
  const text = lost ? `${labelTextOf(flight)} lost` : labelTextOf(flight);
  const anchors = [...bundles]
    .sort((a, b) => b.route.length - a.route.length || a.flight.id - b.flight.id)
    .slice(0, MAX_ANCHORS)
    .map(({ at }) => at);
  return {
    id: bundleKey(flight),
    text: lead.count > 1 ? `${text} ×${lead.count}` : text,
    fill: lost ? colors.failText : glyphColors(colors, MESSAGE_GLYPHS[flight.kind].color).text,
    anchors: lost ? [lost.at] : anchors,
    clearance: 12,
    priority: labelPriority(flight, display),
  };
}

const obstacleCache = new WeakMap<ClusterLayout, readonly Rect[]>();

/** Returns the fixed parts of the layout that a label must not cover. Cached per layout. */
function staticObstacles(layout: ClusterLayout): readonly Rect[] {
  const cached = obstacleCache.get(layout);
  if (cached) return cached;
  const { hexagon, groups } = layout;
  const around = ({ x, y, r }: typeof hexagon): Rect => rect(x - r, y - r, 2 * r, 2 * r);
  const obstacles = [
    around(layout.client),
    around(hexagon),
    ...groups.map(around),
    ...layout.zones.map(({ header }) => header),
    ...[...layout.services, ...layout.stacks, ...layout.hosts.values()].map((place) => place.rect),
    ...[...layout.instances.values()].flatMap((place) => [place.rect, place.statusBox]),
  ];
  obstacleCache.set(layout, obstacles);
  return obstacles;
}

/** Returns a small box on the message's tail, so that no label is placed across the tail. */
function tailBox({ route, at, fraction }: FlightBundle): Rect {
  const tailEnd = pointOnRoute(route, fraction - Math.min(0.5, 44 / Math.max(1, route.length)));
  return rect((at.x + tailEnd.x) / 2 - 5, (at.y + tailEnd.y) / 2 - 4, 10, 8);
}

/**
 * Labels the messages in flight. Labels never overlap each other or a node; those that do not fit
 * are dropped.
 */
export function drawFlightLabels(
  pen: Pen,
  bundles: readonly FlightBundle[],
  layout: ClusterLayout,
  display: DisplayOptions,
  extraObstacles: readonly Rect[],
): void {
  const minPriority = display.labels === 'few' ? IMPORTANT_PRIORITY : UNCOMMON_KIND_PRIORITY;
  const groups = new Map<string, FlightBundle[]>();
  for (const bundle of bundles) {
    const { flight } = bundle;
    const isLabeled =
      labelPriority(flight, display) >= minPriority && isFlightHighlighted(flight, display);
    if (!isLabeled || (display.lod > 0 && !matchesEntity(flight, display.selection))) continue;
    const key = bundleKey(flight);
    const existing = groups.get(key);
    if (existing) existing.push(bundle);
    else groups.set(key, [bundle]);
  }
  if (groups.size === 0) return;
  const requests = [...groups.values()].flatMap((each) => {
    const request = labelRequestFor(each, display, pen.colors);
    return request?.text ? [request] : [];
  });
  const { widthPx, heightPx } = layout.viewport;
  const glyphBoxes = bundles.map(({ at }) => rect(at.x - 7, at.y - 7, 14, 14));
  const obstacles = [
    ...staticObstacles(layout),
    ...extraObstacles,
    ...glyphBoxes,
    ...bundles.map(tailBox),
  ];
  const area = rect(2, 2, widthPx - 4, heightPx - 4);
  const placed = placeLabels(requests, area, obstacles, pen.measure, { minPriority });
  for (const { request, x, y, box } of placed) {
    pen.withOwner(`label ${request.id}`, 1, () => {
      pen.rect('ground', 'mark', box, 3, { fill: pen.colors.band }, 0.78);
      pen.text('text', request.text, x, y, { face: 'figure', fill: request.fill });
    });
  }
}
