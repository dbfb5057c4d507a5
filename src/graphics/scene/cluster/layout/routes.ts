/**
 * The wires between machines. Each joins a sender to a receiver, and passes through nothing else,
 * because Aurora has no router between the writer and storage.
 */

import { memoize } from '../../../../base/memoize.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, levelLine, right, uprightLine } from '../../drawing/geometry.ts';
import { PathBuilder, type Route, reverseRoute } from '../../drawing/route.ts';
import type { ClusterLayout, MachinePlace, NodePlace } from './types.ts';

/** The ID of the client, as an end of a route. */
export const CLIENT = 'client';

const CORNER_PX = 10;
const CLIENT_RADIUS_PX = 12;
/** The wires to storage fan out within this share of their column, and then run level. */
const FAN_SHARE = 0.75;

/** The width of the column between the instances and the storage nodes. */
export const wireColumnPx = ({ nodeX, instanceX, instanceW }: ClusterLayout): number =>
  nodeX - instanceX - instanceW;

/** Returns a route of straight lines with rounded corners. */
function elbowRoute([first, ...rest]: readonly Point[], keepsCorners = true): Route {
  const path = new PathBuilder().lineTo(first?.x ?? 0, first?.y ?? 0);
  rest.forEach((corner, k) => {
    const next = rest[k + 1];
    if (next) path.cornerTo(corner, (corner.x + next.x) / 2, (corner.y + next.y) / 2, CORNER_PX);
    else path.lineTo(corner.x, corner.y);
  });
  return path.toRoute(keepsCorners);
}

/** The y coordinate at which the writer's wire meets a node. */
const nodePortY = ({ box, isOpen, name, lane }: MachinePlace & Pick<NodePlace, 'lane'>): number =>
  isOpen ? bottom(name) + Math.min(32, box.h * 0.12) : center(lane ?? box).y;

const curve = (from: Point, leave: Point, arrive: Point, to: Point): Route =>
  new PathBuilder().lineTo(from.x, from.y).curveTo(leave, arrive, to.x, to.y).toRoute();

/** True if another card stands between this one and the left or the right edge of its zone. */
const isShielded = ({ instances }: ClusterLayout, box: Rect, side: -1 | 1): boolean =>
  [...instances.values()].some(
    ({ box: other }) => other.y === box.y && (other.x - box.x) * side > 0,
  );

/** The wires of a card in an inner column run in the gaps above it and below it. */
const GAP_TRACK_PX = 2;

/** The writer's wires fan out in the order of the rows. Another instance's wire arrives below them. */
function storageRoute(layout: ClusterLayout, instance: MachinePlace, node: MachinePlace): Route {
  const { nodes, writerId, instanceX, instanceW, nodeX } = layout;
  const [a, b] = [instance.box, node.box];
  const rank = [...nodes.keys()].indexOf(node.id) - (nodes.size - 1) / 2;
  const [spread, dropPx] =
    instance.id === writerId
      ? [rank * Math.min(21, (a.h * (layout.isNarrow ? 0.62 : 0.86)) / nodes.size), 0]
      : [Math.max(0, a.h / 2 - 16), Math.min(20, b.h * 0.27)];
  const gapX = instanceX + instanceW;
  const isInner = isShielded(layout, a, 1);
  const [from, to] = [
    { x: right(a), y: isInner ? bottom(a) + GAP_TRACK_PX : center(a).y + spread },
    { x: b.x, y: nodePortY(node) + ('lane' in node ? 0 : dropPx) },
  ];
  const [fromEdge, toEdge, side] =
    center(a).y < center(b).y ? [bottom(a), b.y, 1] : [a.y, bottom(b), -1];
  // On a phone, an opened machine takes the whole width, so its wires meet its top or bottom.
  if (right(a) > nodeX) {
    const x = gapX + 16 - rank * side * 5;
    return curve({ x, y: fromEdge }, { x, y: to.y }, { x, y: to.y }, to);
  }
  const x = nodeX - 14 - dropPx;
  if (b.x < nodeX) return curve(from, { x, y: from.y }, { x, y: from.y }, { x, y: toEdge });
  const levelX = gapX + wireColumnPx(layout) * (layout.isNarrow ? 1 : FAN_SHARE);
  const bendX = (gapX + levelX) / 2;
  const start = new PathBuilder().lineTo(from.x, from.y);
  const path = (isInner ? start.lineTo(gapX, from.y) : start).curveTo(
    { x: bendX, y: from.y },
    { x: bendX, y: to.y },
    levelX,
    to.y,
  );
  return path.lineTo(to.x, to.y).toRoute();
}

/** The redo stream runs down a lane beside the replicas. A chip in an inner column is fed from above. */
function streamRoute(layout: ClusterLayout, a: Rect, b: Rect): Route {
  const columnEnd = layout.instanceX + layout.instanceW;
  const laneX = columnEnd - layout.lanePx / 2;
  const isAbove = a.y < b.y;
  const ends = (box: Rect, leavesDown: boolean): readonly Point[] => {
    if (right(box) > laneX) return [{ x: laneX, y: leavesDown ? bottom(box) : box.y }];
    const y = box.y + Math.min(22, box.h / 2);
    if (!isShielded(layout, box, 1)) return levelLine(right(box), laneX, y);
    const { x } = center(box);
    return [{ x, y: box.y }, ...levelLine(x, laneX, box.y - GAP_TRACK_PX)];
  };
  return elbowRoute([...ends(a, isAbove), ...ends(b, !isAbove).toReversed()]);
}

/** Traffic between storage nodes, and to S3, runs in the margin to the right of the rows. */
function marginRoute({ bands }: ClusterLayout, a: Rect, b: Rect, isStore: boolean): Route {
  const x = (right(a) + right(bands)) / 2;
  const [fromY, toY] = [bottom(a) - Math.min(40, a.h / 2), b.y + Math.min(40, b.h / 2)];
  const end = isStore ? [{ x, y: b.y }] : levelLine(x, right(b), toY);
  return elbowRoute([...levelLine(right(a), x, fromY), ...end], false);
}

/** A wire enters an instance at its middle, or below the zone's label if that is beside it. */
const entryY = ({ instanceX }: ClusterLayout, box: Rect): number =>
  box.x > instanceX ? bottom(box) - 4 : center(box).y;

/** The client's dot is level with its instance or, on a phone, above the zones. */
export function clientPoint(layout: ClusterLayout, instanceId: string): Point {
  const { isNarrow, area, bands, instances } = layout;
  if (isNarrow) return { x: bands.x + 8, y: bands.y - 12 };
  const y = entryY(layout, instances.get(instanceId)?.box ?? bands);
  return { x: (area.x + bands.x) / 2, y: Math.min(Math.max(y, bands.y + 16), bottom(bands) - 40) };
}

/** Returns a route from outside the zones along their left edge, into an instance. */
function sideRoute(layout: ClusterLayout, from: Point, box: Rect): Route {
  const isInner = isShielded(layout, box, -1);
  const x = layout.bands.x + (layout.isNarrow ? 2 : 3);
  const y = isInner ? bottom(box) + GAP_TRACK_PX : entryY(layout, box);
  const corners = from.y === y ? [] : uprightLine(x, from.y, y);
  // On a wide screen, the wire starts at the edge of the client's dot.
  const start = from.x < x - CLIENT_RADIUS_PX ? { ...from, x: from.x + CLIENT_RADIUS_PX } : from;
  const end = isInner ? uprightLine(box.x + 14, y, bottom(box)) : [{ x: box.x, y }];
  return elbowRoute([start, ...corners, ...end]);
}

function controlRoute(layout: ClusterLayout, control: Rect, { box, kind }: MachinePlace): Route {
  if (kind === 'instance') return sideRoute(layout, { x: layout.bands.x + 3, y: control.y }, box);
  const [x, y] = [Math.min(right(control), layout.nodeX - 30), bottom(box) - 6];
  return curve({ x, y: control.y }, { x, y }, { x, y }, { x: box.x, y });
}

function machineRoute(layout: ClusterLayout, a: MachinePlace, b: MachinePlace): Route | null {
  if (layout.routeToTile && b.kind === 'node') return layout.routeToTile(a, b);
  if (a.kind === 'node') return b.kind === 'node' ? marginRoute(layout, a.box, b.box, false) : null;
  return b.kind === 'node' ? storageRoute(layout, a, b) : streamRoute(layout, a.box, b.box);
}

/** Returns the route in the direction in which it is defined, or null. */
function forwardRoute(
  layout: ClusterLayout,
  from: string,
  to: string,
  clientOf: string,
): Route | null {
  const { nodes, instances, services } = layout;
  const [a, b] = [from, to].map((id) => nodes.get(id) ?? instances.get(id));
  const [control, store] = [services.get('control'), services.get('S3')];
  if (a?.kind === 'node' && to === 'S3' && store) return marginRoute(layout, a.box, store, true);
  if (!b || a === b) return null;
  if (from === CLIENT) return sideRoute(layout, clientPoint(layout, clientOf), b.box);
  if (from === 'control' && control) return controlRoute(layout, control, b);
  return a ? machineRoute(layout, a, b) : null;
}

/** A page leaves from its node's memory, along the lane and onto the wire. */
export function fromMemory(wire: Route, { memory, lane }: Partial<NodePlace> = {}): Route {
  if (!memory || !lane) return wire;
  const [{ x }, { y }] = [center(memory), center(lane)];
  const path = new PathBuilder().lineTo(x, y);
  for (let k = 0; k < wire.samples.length; k += 2)
    path.lineTo(wire.samples[k] ?? x, wire.samples[k + 1] ?? y);
  return path.toRoute();
}

const routesOf = memoize((_: ClusterLayout) => new Map<string, Route | null>());

/**
 * Returns the route between two machines, services or the `CLIENT`, or null if one of them is not
 * in the picture. `clientOf` is the instance that the client is drawn beside.
 */
export function routeBetween(
  layout: ClusterLayout,
  from: string,
  to: string,
  clientOf = '',
): Route | null {
  const routes = routesOf(layout);
  const key = `${from} ${to} ${clientOf}`;
  const cached = routes.get(key);
  if (cached !== undefined) return cached;
  const forward = forwardRoute(layout, from, to, clientOf);
  const back = forward ? null : forwardRoute(layout, to, from, clientOf);
  const route = forward ?? (back && reverseRoute(back));
  routes.set(key, route);
  return route;
}
