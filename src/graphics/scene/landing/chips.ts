/**
 * Draws what has no card as small chips: an AZ's further instances, and the storage nodes that hold
 * only other protection groups.
 */
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import {
  isDownOrDestroyed,
  isNodeReachable,
  type NodeOrInstanceView,
} from '../../../status/components/nodes.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, insetRect, overlaps } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { findFreeRects } from './free-space.ts';
import { seatedInstances } from './instances.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';

interface Chip {
  readonly az: Az;
  readonly label: string;
  /** Null for the chip that counts those that do not fit. */
  readonly node: NodeOrInstanceView | null;
  readonly box: Rect;
}

const MAX_CHIPS_PER_ZONE = 16;
const placesByLayout = new WeakMap<LandingLayout, Record<string, readonly Rect[]>>();

function findPlaces(layout: LandingLayout, az: Az, isCrowded: boolean): readonly Rect[] {
  const { narrow, short, zones, seats } = layout;
  const near = center((zones.find((zone) => zone.az === az) ?? seats[az]).box);
  const free =
    narrow || short || isCrowded
      ? findFreeRects(layout, az, near, [28, 24], [8, 7])
      : findFreeRects(layout, az, near, [40, 28], [23, 34]);
  const places: Rect[] = [];
  for (const box of free) {
    if (places.length === MAX_CHIPS_PER_ZONE) break;
    if (!places.some((taken) => overlaps(insetRect(taken, -3), box))) places.push(box);
  }
  return places;
}

/** Returns places for up to `count` chips, at a smaller size if they would not all fit. */
function placesFor(layout: LandingLayout, az: Az, count: number): readonly Rect[] {
  const cache = placesByLayout.get(layout) ?? {};
  placesByLayout.set(layout, cache);
  const cached = (isCrowded: boolean) =>
    (cache[`${az} ${isCrowded}`] ??= findPlaces(layout, az, isCrowded));
  return cached(cached(false).length < count).slice(0, count);
}

/** Places the chips near their AZs' labels. `hosts` are the storage nodes that have cards. */
export function layoutChips(
  moment: LandingMoment,
  hosts: readonly string[],
  layout: LandingLayout,
): readonly Chip[] {
  const { view } = moment;
  const withCards = [...hosts, ...seatedInstances(moment).map(({ id }) => id)];
  const others = [...view.instances, ...view.hosts].filter(({ id }) => !withCards.includes(id));
  return view.zones.flatMap(({ az }) => {
    const nodes = others.filter((node) => node.az === az);
    if (nodes.length === 0) return [];
    const places = placesFor(layout, az, nodes.length).toSorted((a, b) => a.y - b.y || a.x - b.x);
    const named = nodes.length > places.length ? nodes.slice(0, places.length - 1) : nodes;
    return places.map((box, k) => {
      const node = named[k] ?? null;
      return { az, box, node, label: node?.id ?? `+${nodes.length - k}` };
    });
  });
}

/** An instance is a capsule, like its card. Unreachable is dashed, and down is also hatched. */
function drawChipFrame(pen: Pen, node: NodeOrInstanceView, box: Rect): void {
  const { colors } = pen;
  const [radius, stroke] = 'role' in node ? [box.h / 2, colors.lineStrong] : [6, colors.line];
  const edge = isNodeReachable(node)
    ? { stroke, width: 1 }
    : { stroke: colors.failStroke, width: 1.5, dash: [4, 3] };
  pen.rect('plate', 'frame', box, radius, { fill: colors.surface, ...edge });
  if (isDownOrDestroyed(node)) pen.hatch('down', box, radius, colors.fail, 0.4);
}

export function drawChips(pen: Pen, chips: readonly Chip[]): void {
  for (const { az, label, node, box } of chips) {
    const { x, y } = center(box);
    const face = box.w < 40 ? 'caption' : 'dense';
    const fill = node && !isNodeReachable(node) ? pen.colors.failText : pen.colors.muted;
    pen.withOwner(node?.id ?? `more:${az}`, 1, () => {
      if (node) drawChipFrame(pen, node, box);
      pen.text('name', label, x, y + 4.5, { face, fill, align: 'center' });
    });
  }
}
