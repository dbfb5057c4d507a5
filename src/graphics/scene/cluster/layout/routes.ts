/** The wires between machines. Each joins a sender to a receiver, and passes through nothing else. */
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, right } from '../../drawing/geometry.ts';
import { PathBuilder, type Route, reverseRoute } from '../../drawing/route.ts';
import { streamLanePx } from './instances.ts';
import type { ClusterLayout, MachinePlace } from './types.ts';

/** The ID of the client, as an end of a route. */
export const CLIENT = 'client';

const CORNER_PX = 10;

/** Returns a route of straight lines with rounded corners. */
function elbowRoute([first, ...rest]: readonly Point[]): Route {
  const path = new PathBuilder().lineTo(first?.x ?? 0, first?.y ?? 0);
  rest.forEach((corner, k) => {
    const next = rest[k + 1];
    if (next) path.cornerTo(corner, (corner.x + next.x) / 2, (corner.y + next.y) / 2, CORNER_PX);
    else path.lineTo(corner.x, corner.y);
  });
  return path.toRoute();
}

/** The y coordinate at which the writer's wire meets a node. */
export const nodePortY = ({ box, isOpen, name }: MachinePlace): number =>
  isOpen ? bottom(name) + Math.min(32, box.h * 0.12) : center(box).y;

/** The writer's wires fan out in the order of the rows. Another instance's wire arrives below them. */
function storageRoute(layout: ClusterLayout, instance: MachinePlace, node: MachinePlace): Route {
  const { nodes, writerId, instanceX, instanceW, nodeX } = layout;
  const [a, b] = [instance.box, node.box];
  const isWriter = instance.id === writerId;
  const rank = [...nodes.keys()].indexOf(node.id) - (nodes.size - 1) / 2;
  const spread = isWriter
    ? rank * Math.min(14, (a.h * 0.62) / nodes.size)
    : Math.max(0, a.h / 2 - 16);
  const gapX = instanceX + instanceW;
  const endY = nodePortY(node) + (isWriter ? 0 : Math.min(20, b.h * 0.27));
  const isAbove = center(a).y < center(b).y;
  // On a phone, an opened machine takes the whole width, so its wires meet its top or bottom.
  const from =
    right(a) > nodeX
      ? { x: gapX + 16 - rank * (isAbove ? 5 : -5), y: isAbove ? bottom(a) : a.y }
      : { x: right(a), y: center(a).y + spread };
  const to =
    b.x < nodeX
      ? { x: nodeX - (isWriter ? 14 : 30), y: isAbove ? b.y : bottom(b) }
      : { x: b.x, y: endY };
  const middleX = (Math.max(from.x, gapX) + to.x) / 2;
  const leave = right(a) > nodeX ? { x: from.x, y: to.y } : { x: middleX, y: from.y };
  const arrive = b.x < nodeX ? { x: to.x, y: from.y } : { x: middleX, y: to.y };
  return new PathBuilder().lineTo(from.x, from.y).curveTo(leave, arrive, to.x, to.y).toRoute();
}

/** The redo stream runs down a lane beside the replicas. A chip in an inner column is fed from above. */
function streamRoute(layout: ClusterLayout, a: Rect, b: Rect): Route {
  const columnEnd = layout.instanceX + layout.instanceW;
  const laneX = columnEnd - streamLanePx(layout) / 2;
  const isAbove = a.y < b.y;
  const ends = (box: Rect, leavesDown: boolean): readonly Point[] => {
    if (right(box) > laneX) return [{ x: laneX, y: leavesDown ? bottom(box) : box.y }];
    const y = box.y + Math.min(22, box.h / 2);
    if (right(box) > columnEnd - streamLanePx(layout) - 8)
      return [
        { x: right(box), y },
        { x: laneX, y },
      ];
    const { x } = center(box);
    return [
      { x, y: box.y },
      { x, y: box.y - 2.5 },
      { x: laneX, y: box.y - 2.5 },
    ];
  };
  return elbowRoute([...ends(a, isAbove), ...ends(b, !isAbove).toReversed()]);
}

/** Traffic between storage nodes, and to S3, runs in the margin to the right of the rows. */
function marginRoute({ bands }: ClusterLayout, a: Rect, b: Rect, isStore: boolean): Route {
  const x = (right(a) + right(bands)) / 2;
  const [fromY, toY] = [bottom(a) - Math.min(40, a.h / 2), b.y + Math.min(40, b.h / 2)];
  const end = isStore
    ? [{ x, y: b.y }]
    : [
        { x, y: toY },
        { x: right(b), y: toY },
      ];
  return elbowRoute([{ x: right(a), y: fromY }, { x, y: fromY }, ...end]);
}

/** The client's dot is level with its instance or, on a phone, above the zones. */
export function clientPoint(
  { isNarrow, area, bands, instances }: ClusterLayout,
  instanceId: string,
): Point {
  if (isNarrow) return { x: bands.x + 8, y: bands.y - 14 };
  const y = center(instances.get(instanceId)?.box ?? bands).y;
  return { x: (area.x + bands.x) / 2, y: clamp(y, bands.y + 24, bottom(bands) - 40) };
}

/** Returns a route from outside the zones along their left edge, into an instance. */
function sideRoute({ bands, isNarrow }: ClusterLayout, from: Point, box: Rect): Route {
  const [x, { y }] = [bands.x + (isNarrow ? 4 : 6), center(box)];
  const corners =
    from.y === y
      ? []
      : [
          { x, y: from.y },
          { x, y },
        ];
  return elbowRoute([from, ...corners, { x: box.x, y }]);
}

function controlRoute(layout: ClusterLayout, control: Rect, { box, kind }: MachinePlace): Route {
  if (kind === 'instance') return sideRoute(layout, { x: layout.bands.x + 6, y: control.y }, box);
  const [x, y] = [Math.min(right(control), layout.nodeX - 30), bottom(box) - 6];
  return new PathBuilder().lineTo(x, control.y).curveTo({ x, y }, { x, y }, box.x, y).toRoute();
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
  if (from === CLIENT && b.kind === 'instance')
    return sideRoute(layout, clientPoint(layout, clientOf), b.box);
  if (from === 'control' && control) return controlRoute(layout, control, b);
  if (a?.kind === 'instance')
    return b.kind === 'node' ? storageRoute(layout, a, b) : streamRoute(layout, a.box, b.box);
  return a && b.kind === 'node' ? marginRoute(layout, a.box, b.box, false) : null;
}

const routesByLayout = new WeakMap<ClusterLayout, Map<string, Route | null>>();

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
  let routes = routesByLayout.get(layout);
  if (!routes) routesByLayout.set(layout, (routes = new Map()));
  const key = `${from} ${to} ${clientOf}`;
  const cached = routes.get(key);
  if (cached !== undefined) return cached;
  const forward = forwardRoute(layout, from, to, clientOf);
  const back = forward ? null : forwardRoute(layout, to, from, clientOf);
  const route = forward ?? (back && reverseRoute(back));
  routes.set(key, route);
  return route;
}
