import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { HostId, SegmentId, Slot } from '../../../sim/aurora/volume/topology.ts';
import type { Point } from '../drawing/display.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import { type ClusterLayout, type HostPlace, leadIn } from '../layout/layout-types.ts';
import { type Route, reverseRoute, Tracer } from './route.ts';
import { APOTHEM, type Stand, strandOf } from './strands.ts';

/** The ends of a message, as a flight names them. */
export type Ends = Pick<FlightView, 'from' | 'to' | 'fromHost' | 'toHost'>;

const placeOf = ({ later }: ClusterLayout, segment: string): Slot =>
  later[segment as SegmentId] ?? ((segment.split('/')[1] ?? 'a') as Slot);

function standOf(layout: ClusterLayout): Stand {
  const { zones, hexagon, viewport } = layout;
  const at = zones.findIndex(({ az }) => az === leadIn(layout)?.az);
  const isLast = at === zones.length - 1;
  const toEdge = isLast ? viewport.widthPx - hexagon.x : hexagon.x;
  return {
    zone: at <= 0 ? 'first' : isLast ? 'last' : 'middle',
    marginPx: toEdge - hexagon.r * APOTHEM,
  };
}

/** Where an instance or a service stands; a hidden replica speaks from its pile. */
function boxOf({ instances, stacks, services }: ClusterLayout, id: string) {
  const stack = stacks.find(({ hidden }) => hidden.includes(id));
  return (instances.get(id) ?? stack ?? services.find((service) => service.id === id))?.rect;
}

/** Whether there is a way for a message: what stands beside the cluster may be out of sight. */
export const isOnStage = (layout: ClusterLayout, { to, from, toHost, fromHost }: Ends): boolean => {
  const isPlaced = (id: string, host: string): boolean =>
    layout.hosts.has(host) || boxOf(layout, id) !== undefined;
  // Whoever else there is, is a client, and hears from instances only.
  const isClient = (id: string): boolean => !['control', 'S3', 'restored'].includes(id);
  return (isPlaced(from, fromHost) || isClient(from)) && (isPlaced(to, toHost) || isClient(to));
};

/** Where a wire leaves the air for a node: its top, or the gap that leads down beside it. */
const mouthOf = ({ nodesY }: ClusterLayout, { tray, inlet }: HostPlace): Point =>
  tray === null ? { x: inlet.x, y: inlet.y - 2 } : { x: tray, y: nodesY - 6 };

const goDown = (tracer: Tracer, { tray, inlet }: HostPlace): Tracer =>
  tray === null ? tracer : tracer.corner({ x: tray, y: inlet.y }, inlet.x, inlet.y, 8);

/** From a point above the nodes into one. The farther it goes the higher it flies. */
export function intoHost(layout: ClusterLayout, start: Point, host: HostPlace): Route {
  const mouth = mouthOf(layout, host);
  const fall = mouth.y - start.y;
  const far = Math.abs(mouth.x - start.x) / layout.viewport.widthPx;
  const level = start.y + fall * (0.66 - 0.46 * far);
  const tracer = new Tracer()
    .to(start.x, start.y)
    .curve({ x: start.x, y: level }, { x: mouth.x, y: level }, mouth.x, mouth.y);
  return goDown(tracer, host).route();
}

/** Where an instance asks for pages, and hears of them. */
export function portOf(layout: ClusterLayout, instance: string): Point {
  const box = boxOf(layout, instance);
  return box ? { x: box.x + box.w / 2, y: bottom(box) } : layout.client;
}

/** Whoever leads speaks to copies through the hexagon; all others for themselves. */
function toHost(layout: ClusterLayout, from: string, segment: string, host: HostPlace): Route {
  if (from !== leadIn(layout)?.id) return intoHost(layout, portOf(layout, from), host);
  const mouth = mouthOf(layout, host);
  const strand = strandOf(layout.hexagon, standOf(layout), placeOf(layout, segment), mouth);
  return goDown(strand, host).route();
}

/** Node to node, in an arch over them. */
function overNodes(layout: ClusterLayout, a: HostPlace, b: HostPlace): Route {
  const [up, down] = [mouthOf(layout, a), mouthOf(layout, b)];
  const tracer = new Tracer().to(a.inlet.x, a.inlet.y);
  if (a.tray !== null) tracer.corner({ x: up.x, y: a.inlet.y }, up.x, up.y, 8);
  const { hexagon, nodesY } = layout;
  const rise = Math.min((nodesY - hexagon.y - hexagon.r) * 0.9, 22 + Math.abs(down.x - up.x) * 0.1);
  tracer.curve({ x: up.x, y: up.y - rise }, { x: down.x, y: down.y - rise }, down.x, down.y);
  return goDown(tracer, b).route();
}

const isService = ({ services }: ClusterLayout, id: string): boolean =>
  services.some((each) => each.id === id);

/** Between the control plane and an instance. */
function toService(layout: ClusterLayout, instance: string, service: string): Route {
  const [a, b] = [boxOf(layout, instance), boxOf(layout, service)];
  const start = a ? { x: center(a).x, y: a.y } : layout.client;
  // Below its words: what arrives crosses no letters.
  const end = b ? { x: center(b).x, y: bottom(b) } : start;
  return new Tracer().to(start.x, start.y).to(end.x, end.y).route();
}

/** Instance to instance: straight to a neighbour, and over whoever stands between. */
function alongRow(layout: ClusterLayout, from: string, to: string): Route {
  const [a, b] = [boxOf(layout, from), boxOf(layout, to)];
  if (!a || !b) return new Tracer().to(layout.client.x, layout.client.y).route();
  const side = b.x > a.x ? 1 : -1;
  const [start, end] = [side > 0 ? right(a) : a.x, side > 0 ? b.x : right(b)];
  const between = [...layout.instances.values(), ...layout.stacks].some(({ rect: { x, w } }) => {
    const middle = x + w / 2;
    return (middle - start) * side > 0 && (end - middle) * side > 0;
  });
  const y = center(a).y;
  if (!between && a.y === b.y) return new Tracer().to(start, y).to(end, y).route();
  const { r } = layout.hexagon;
  const [out, into] = [center(a).x + side * r * 0.34, center(b).x - side * Math.min(36, b.w / 4)];
  const rise = layout.narrow ? 19 : 37;
  const pull = Math.abs(into - out) * 0.2;
  return new Tracer()
    .to(out, a.y)
    .curve(
      { x: out + side * pull, y: a.y - rise },
      { x: into - side * pull, y: b.y - rise },
      into,
      b.y,
    )
    .route();
}

/** From the client down to whoever it asks; to others it goes over the row. */
function fromClient(layout: ClusterLayout, instance: string): Route {
  const { client } = layout;
  const box = boxOf(layout, instance);
  const tracer = new Tracer().to(client.x, client.y);
  if (!box || instance === leadIn(layout)?.id)
    return tracer.to(client.x, box?.y ?? client.y + 1).route();
  const { x } = center(box);
  return tracer.curve({ x: (client.x + x) / 2, y: client.y }, { x, y: client.y }, x, box.y).route();
}

function build(layout: ClusterLayout, { from, to, fromHost, toHost: host }: Ends): Route {
  const [a, b] = [layout.hosts.get(fromHost), layout.hosts.get(host)];
  if (a && b) return overNodes(layout, a, b);
  if (b) return toHost(layout, from, to, b);
  if (a) return reverseRoute(toHost(layout, to, from, a));
  if (isService(layout, to)) return toService(layout, from, to);
  if (isService(layout, from)) return reverseRoute(toService(layout, to, from));
  const [isFrom, isTo] = [from, to].map((id) => boxOf(layout, id) !== undefined);
  if (isFrom && isTo) return alongRow(layout, from, to);
  return isTo ? fromClient(layout, to) : reverseRoute(fromClient(layout, from));
}

const cache = new WeakMap<ClusterLayout, Map<string, Route>>();

/** The fixed way of a message. Worked out once for a layout, since every frame asks again. */
export function routeOf(layout: ClusterLayout, ends: Ends): Route {
  let routes = cache.get(layout);
  if (!routes) {
    routes = new Map();
    cache.set(layout, routes);
  }
  const key = `${ends.from}>${ends.to}@${ends.fromHost}>${ends.toHost}`;
  const found = routes.get(key);
  if (found) return found;
  const fresh = build(layout, ends);
  routes.set(key, fresh);
  return fresh;
}

/** The way from an instance to one copy, at rest: what the flights go along. */
export const wireOf = (
  layout: ClusterLayout,
  instance: string,
  segment: SegmentId,
  host: HostId,
): Route => routeOf(layout, { from: instance, to: segment, fromHost: instance, toHost: host });
