import type { FlightView } from '../../../sim/aurora/view/view.ts';
import { rangeText } from '../drawing/amount-words.ts';
import { isLit } from '../drawing/attention.ts';
import type { Rect } from '../drawing/display.ts';
import { rect } from '../drawing/geometry.ts';
import { glyphs, tint } from '../drawing/glyphs.ts';
import { type LabelWish, placeLabels } from '../drawing/labels.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import type { Shades } from '../theme/shades.ts';
import type { Bundle } from './flights.ts';
import { pointOn } from './route.ts';

/** Kinds in the order in which they lose their labels, last first; the others never have one. */
const RANK: Partial<Record<FlightView['kind'], number>> = {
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

/** What is lost or pointed at comes to this much; a kind alone never does. */
const MATTERS = 60;
/** Writes and their answers say what they are by their shape; other kinds come to this much. */
const RARE = 34;

const MAX_ANCHORS = 3;

const textOf = ({ kind, label, first, last, count }: FlightView): string =>
  kind === 'refusal'
    ? `rejected${label ? `: ${label}` : ''}`
    : label || rangeText(first, last, count);

/** Messages sent together, with the same content, share one label. */
const bundleKey = ({ kind, from, to, first, last, sentUs, id }: FlightView): string =>
  kind === 'redo' || kind === 'stream'
    ? `${kind}|${from}|${first}|${last}|${sentUs}`
    : `${kind}|${kind === 'ack' ? id : to}|${id}`;

function pointedAt(flight: FlightView, pointed: DisplayOptions['selection']): boolean {
  if (!pointed) return false;
  if (pointed.kind === 'record') {
    const lsn = Number(pointed.id);
    return (flight.first ?? Number.POSITIVE_INFINITY) <= lsn && lsn <= (flight.last ?? -1);
  }
  if (pointed.kind === 'transaction') return flight.txns.includes(Number(pointed.id));
  return [flight.from, flight.to, flight.fromHost, flight.toHost].includes(pointed.id);
}

function priorityOf(flight: FlightView, display: DisplayOptions): number {
  const rank = RANK[flight.kind] ?? 0;
  const ladder = [
    pointedAt(flight, display.selection) ? 400 : 0,
    pointedAt(flight, display.hover) ? 200 : 0,
    flight.lost === null ? 0 : 60,
  ];
  // Newer before older, but never across ranks.
  return ladder.reduce((sum, step) => sum + step, rank) + (flight.sentUs % 1e9) / 1e10;
}

function wishOf(
  bundles: readonly Bundle[],
  display: DisplayOptions,
  colors: Shades,
): LabelWish | null {
  const [lead] = bundles;
  if (!lead) return null;
  const { flight } = lead;
  const lost = bundles.find(({ doom }) => doom > 0);
  const text = lost ? `${textOf(flight)} lost` : textOf(flight);
  const anchors = [...bundles]
    .sort((a, b) => b.route.length - a.route.length || a.flight.id - b.flight.id)
    .slice(0, MAX_ANCHORS)
    .map(({ at }) => at);
  return {
    id: bundleKey(flight),
    text: lead.count > 1 ? `${text} ×${lead.count}` : text,
    fill: lost ? colors.failText : tint(colors, glyphs[flight.kind].color).text,
    anchors: lost ? [lost.at] : anchors,
    clear: 12,
    priority: priorityOf(flight, display),
  };
}

const fixed = new WeakMap<ClusterLayout, readonly Rect[]>();

/** What a label may never cover, whatever flies. */
function staticObstacles(layout: ClusterLayout): readonly Rect[] {
  const cached = fixed.get(layout);
  if (cached) return cached;
  const { hexagon, groups } = layout;
  const around = ({ x, y, r }: typeof hexagon): Rect => rect(x - r, y - r, 2 * r, 2 * r);
  const fresh = [
    around(layout.client),
    around(hexagon),
    ...groups.map(around),
    ...layout.zones.map(({ header }) => header),
    ...[...layout.services, ...layout.stacks, ...layout.hosts.values()].map((place) => place.rect),
    ...[...layout.instances.values()].flatMap((place) => [place.rect, place.statusBox]),
  ];
  fixed.set(layout, fresh);
  return fresh;
}

/** Where a message just was: its tail should not run through a label. */
function behind({ route, at, share }: Bundle): Rect {
  const then = pointOn(route, share - Math.min(0.5, 44 / Math.max(1, route.length)));
  return rect((at.x + then.x) / 2 - 5, (at.y + then.y) / 2 - 4, 10, 8);
}

/** Names what flies: one label a bundle, none over another or over a node, the rest left out. */
export function drawFlightLabels(
  pen: Pen,
  bundles: readonly Bundle[],
  layout: ClusterLayout,
  display: DisplayOptions,
  also: readonly Rect[],
): void {
  const minPriority = display.labels === 'few' ? MATTERS : RARE;
  const groups = new Map<string, Bundle[]>();
  for (const bundle of bundles) {
    const { flight } = bundle;
    const named = priorityOf(flight, display) >= minPriority && isLit(flight, display);
    if (!named || (display.lod > 0 && !pointedAt(flight, display.selection))) continue;
    const key = bundleKey(flight);
    const same = groups.get(key);
    if (same) same.push(bundle);
    else groups.set(key, [bundle]);
  }
  if (groups.size === 0) return;
  const wishes = [...groups.values()].flatMap((each) => {
    const wish = wishOf(each, display, pen.colors);
    return wish?.text ? [wish] : [];
  });
  const { widthPx, heightPx } = layout.viewport;
  const glyphBoxes = bundles.map(({ at }) => rect(at.x - 7, at.y - 7, 14, 14));
  const obstacles = [...staticObstacles(layout), ...also, ...glyphBoxes, ...bundles.map(behind)];
  const area = rect(2, 2, widthPx - 4, heightPx - 4);
  const placed = placeLabels(wishes, area, obstacles, pen.measure, { minPriority });
  for (const { wish, x, y, box } of placed) {
    pen.for(`label ${wish.id}`, 1, () => {
      pen.rect('ground', 'mark', box, 3, { fill: pen.colors.band }, 0.78);
      pen.text('text', wish.text, x, y, { face: 'figure', fill: wish.fill });
    });
  }
}
