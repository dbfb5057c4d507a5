import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { HostId, SegmentId, Slot } from '../../../sim/aurora/volume/topology.ts';
import type { Point } from '../drawing/display-list.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import { PathBuilder, type Route, reverseRoute } from '../drawing/route.ts';
import { type ClusterLayout, findWriterLayout, type HostLayout } from '../layout/layout-types.ts';
import { buildSegmentWire, HEX_APOTHEM_RATIO, type HexagonPosition } from './segment-wires.ts';

/** The sender and receiver of a message, and their hosts. */
export type MessageEndpoints = Pick<FlightView, 'from' | 'to' | 'fromHost' | 'toHost'>;

const slotOf = ({ replacementSlots }: ClusterLayout, segment: string): Slot =>
  replacementSlots[segment as SegmentId] ?? ((segment.split('/')[1] ?? 'a') as Slot);

function hexagonPositionOf(layout: ClusterLayout): HexagonPosition {
  const { zones, hexagon, viewport } = layout;
  const at = zones.findIndex(({ az }) => az === findWriterLayout(layout)?.az);
  const isLast = at === zones.length - 1;
  const toEdge = isLast ? viewport.widthPx - hexagon.x : hexagon.x;
  return {
    zone: at <= 0 ? 'first' : isLast ? 'last' : 'middle',
    marginPx: toEdge - hexagon.r * HEX_APOTHEM_RATIO,
  };
}

/**
 * Returns the box of an instance or a service. For a replica that is collapsed into a stack,
 * returns the stack's box.
 */
function boxOf({ instances, stacks, services }: ClusterLayout, id: string) {
  const stack = stacks.find(({ hidden }) => hidden.includes(id));
  return (instances.get(id) ?? stack ?? services.find((service) => service.id === id))?.rect;
}

/**
 * True if both ends of a message can be drawn. Services such as S3 may be absent from the layout.
 */
export const hasVisibleEndpoints = (
  layout: ClusterLayout,
  { to, from, toHost, fromHost }: MessageEndpoints,
): boolean => {
  const isPlaced = (id: string, host: string): boolean =>
    layout.hosts.has(host) || boxOf(layout, id) !== undefined;
  // Any ID that is neither in the layout nor a service is treated as a client.
  const isClient = (id: string): boolean => !['control', 'S3', 'restored'].includes(id);
  return (isPlaced(from, fromHost) || isClient(from)) && (isPlaced(to, toHost) || isClient(to));
};

/**
 * Returns the point where a wire's curve ends: the top of the node, or the top of the gap that
 * leads down beside the node.
 */
const hostEntryPoint = ({ nodesY }: ClusterLayout, { wireGapX, wireEntry }: HostLayout): Point =>
  wireGapX === null ? { x: wireEntry.x, y: wireEntry.y - 2 } : { x: wireGapX, y: nodesY - 6 };

const extendToInlet = (path: PathBuilder, { wireGapX, wireEntry }: HostLayout): PathBuilder =>
  wireGapX === null
    ? path
    : path.cornerTo({ x: wireGapX, y: wireEntry.y }, wireEntry.x, wireEntry.y, 8);

/**
 * Returns a route from a point above the storage nodes into `host`. The greater the horizontal
 * distance, the higher the curve runs.
 */
export function routeIntoHost(layout: ClusterLayout, start: Point, host: HostLayout): Route {
  const entry = hostEntryPoint(layout, host);
  const dy = entry.y - start.y;
  const far = Math.abs(entry.x - start.x) / layout.viewport.widthPx;
  const level = start.y + dy * (0.66 - 0.46 * far);
  const path = new PathBuilder()
    .lineTo(start.x, start.y)
    .curveTo({ x: start.x, y: level }, { x: entry.x, y: level }, entry.x, entry.y);
  return extendToInlet(path, host).toRoute();
}

/** Returns the point where routes to storage leave an instance: the bottom center of its box. */
export function instancePort(layout: ClusterLayout, instance: string): Point {
  const box = boxOf(layout, instance);
  return box ? { x: box.x + box.w / 2, y: bottom(box) } : layout.client;
}

/**
 * Returns the route from a sender to a segment. If the sender is the writer, the route starts at
 * the protection group's hexagon. Otherwise it starts at the sender's own box.
 */
function routeToSegment(
  layout: ClusterLayout,
  from: string,
  segment: string,
  host: HostLayout,
): Route {
  if (from !== findWriterLayout(layout)?.id)
    return routeIntoHost(layout, instancePort(layout, from), host);
  const entry = hostEntryPoint(layout, host);
  const wire = buildSegmentWire(
    layout.hexagon,
    hexagonPositionOf(layout),
    slotOf(layout, segment),
    entry,
  );
  return extendToInlet(wire, host).toRoute();
}

/** Returns a route between two storage nodes that arches above the row of nodes. */
function routeBetweenHosts(layout: ClusterLayout, a: HostLayout, b: HostLayout): Route {
  const [up, down] = [hostEntryPoint(layout, a), hostEntryPoint(layout, b)];
  const path = new PathBuilder().lineTo(a.wireEntry.x, a.wireEntry.y);
  if (a.wireGapX !== null) path.cornerTo({ x: up.x, y: a.wireEntry.y }, up.x, up.y, 8);
  const { hexagon, nodesY } = layout;
  const rise = Math.min((nodesY - hexagon.y - hexagon.r) * 0.9, 22 + Math.abs(down.x - up.x) * 0.1);
  path.curveTo({ x: up.x, y: up.y - rise }, { x: down.x, y: down.y - rise }, down.x, down.y);
  return extendToInlet(path, b).toRoute();
}

const isService = ({ services }: ClusterLayout, id: string): boolean =>
  services.some((each) => each.id === id);

/** Returns a straight route from an instance to a service, such as the control plane. */
function routeToService(layout: ClusterLayout, instance: string, service: string): Route {
  const [a, b] = [boxOf(layout, instance), boxOf(layout, service)];
  const start = a ? { x: center(a).x, y: a.y } : layout.client;
  // The route ends at the bottom of the service's box, so that messages do not cross its text.
  const end = b ? { x: center(b).x, y: bottom(b) } : start;
  return new PathBuilder().lineTo(start.x, start.y).lineTo(end.x, end.y).toRoute();
}

/**
 * Returns a route between two instances: a straight line if they are adjacent, otherwise an arch
 * over the instances in between.
 */
function routeBetweenInstances(layout: ClusterLayout, from: string, to: string): Route {
  const [a, b] = [boxOf(layout, from), boxOf(layout, to)];
  if (!a || !b) return new PathBuilder().lineTo(layout.client.x, layout.client.y).toRoute();
  const side = b.x > a.x ? 1 : -1;
  const [start, end] = [side > 0 ? right(a) : a.x, side > 0 ? b.x : right(b)];
  const isBlocked = [...layout.instances.values(), ...layout.stacks].some(({ rect: { x, w } }) => {
    const middle = x + w / 2;
    return (middle - start) * side > 0 && (end - middle) * side > 0;
  });
  const y = center(a).y;
  if (!isBlocked && a.y === b.y) return new PathBuilder().lineTo(start, y).lineTo(end, y).toRoute();
  const { r } = layout.hexagon;
  const [out, into] = [center(a).x + side * r * 0.34, center(b).x - side * Math.min(36, b.w / 4)];
  const rise = layout.narrow ? 19 : 37;
  const controlDx = Math.abs(into - out) * 0.2;
  return new PathBuilder()
    .lineTo(out, a.y)
    .curveTo(
      { x: out + side * controlDx, y: a.y - rise },
      { x: into - side * controlDx, y: b.y - rise },
      into,
      b.y,
    )
    .toRoute();
}

/**
 * Returns a route from the client: straight down to the writer, or a curve to any other instance.
 */
function routeFromClient(layout: ClusterLayout, instance: string): Route {
  const { client } = layout;
  const box = boxOf(layout, instance);
  const path = new PathBuilder().lineTo(client.x, client.y);
  if (!box || instance === findWriterLayout(layout)?.id)
    return path.lineTo(client.x, box?.y ?? client.y + 1).toRoute();
  const { x } = center(box);
  return path
    .curveTo({ x: (client.x + x) / 2, y: client.y }, { x, y: client.y }, x, box.y)
    .toRoute();
}

function buildRoute(
  layout: ClusterLayout,
  { from, to, fromHost, toHost: host }: MessageEndpoints,
): Route {
  const [a, b] = [layout.hosts.get(fromHost), layout.hosts.get(host)];
  if (a && b) return routeBetweenHosts(layout, a, b);
  if (b) return routeToSegment(layout, from, to, b);
  if (a) return reverseRoute(routeToSegment(layout, to, from, a));
  if (isService(layout, to)) return routeToService(layout, from, to);
  if (isService(layout, from)) return reverseRoute(routeToService(layout, to, from));
  const [isFrom, isTo] = [from, to].map((id) => boxOf(layout, id) !== undefined);
  if (isFrom && isTo) return routeBetweenInstances(layout, from, to);
  return isTo ? routeFromClient(layout, to) : reverseRoute(routeFromClient(layout, from));
}

const routeCache = new WeakMap<ClusterLayout, Map<string, Route>>();

/**
 * Returns the route between two endpoints. Routes are cached per layout because they are needed on
 * every frame.
 */
export function messageRoute(layout: ClusterLayout, endpoints: MessageEndpoints): Route {
  let routes = routeCache.get(layout);
  if (!routes) {
    routes = new Map();
    routeCache.set(layout, routes);
  }
  const key = `${endpoints.from}>${endpoints.to}@${endpoints.fromHost}>${endpoints.toHost}`;
  const cached = routes.get(key);
  if (cached) return cached;
  const route = buildRoute(layout, endpoints);
  routes.set(key, route);
  return route;
}

/**
 * Returns the route of the wire from an instance to a segment. Messages between the two follow the
 * same route.
 */
export const segmentWireRoute = (
  layout: ClusterLayout,
  instance: string,
  segment: SegmentId,
  host: HostId,
): Route => messageRoute(layout, { from: instance, to: segment, fromHost: instance, toHost: host });
