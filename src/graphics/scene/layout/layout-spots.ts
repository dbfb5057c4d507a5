import type { Rect } from '../drawing/display.ts';
import { center, rect, right } from '../drawing/geometry.ts';
import type { EntityKind } from '../drawing/picture.ts';
import { takesTurns } from './layout-groups.ts';
import { FINGER_PX, type LayoutMetrics, MOUSE_PX } from './layout-metrics.ts';
import type { ClusterLayout, GridHitTarget, LayoutOptions } from './layout-types.ts';

type Placed = Omit<ClusterLayout, 'hitTargets'>;

/** What a finger needs, or a mouse. */
export const minTargetSizePx = (m: LayoutMetrics, { coarse }: LayoutOptions): number =>
  coarse || m.narrow ? FINGER_PX : MOUSE_PX;

/** The same box, or a larger one around its middle. */
export function expandToMinSize(box: Rect, minSizePx: number): Rect {
  const { x, y } = center(box);
  const [w, h] = [Math.max(box.w, minSizePx), Math.max(box.h, minSizePx)];
  return rect(Math.round(x - w / 2), Math.round(y - h / 2), Math.round(w), Math.round(h));
}

const entityTarget = (kind: EntityKind, id: string, box: Rect) => ({
  id,
  entity: { kind, id },
  ...box,
});

function zoneTargets({ zones }: Placed): readonly GridHitTarget[] {
  return zones.map(({ az, header }, col) => ({
    ...entityTarget('zone', az, header),
    power: rect(right(header) - FINGER_PX, header.y, FINGER_PX, header.h),
    row: 0,
    col,
  }));
}

function instanceTargets(
  { zones, instances }: Placed,
  minSizePx: number,
): readonly GridHitTarget[] {
  return [...instances.values()].map(({ id, az, rect: box, power }) => ({
    ...entityTarget('instance', id, expandToMinSize(box, minSizePx)),
    power: power && expandToMinSize(power, minSizePx),
    row: 1,
    col: zones.findIndex((zone) => zone.az === az),
  }));
}

function groupTargets(
  { groups, hexagon: { x, y, r } }: Placed,
  count: number,
  m: LayoutMetrics,
  options: LayoutOptions,
): readonly GridHitTarget[] {
  const groupTarget = (id: number, box: Rect, col: number): GridHitTarget => ({
    ...entityTarget('group', String(id), box),
    power: null,
    row: 2,
    col,
  });
  if (count < 2) return [];
  if (takesTurns(m, options)) {
    const next = options.focusGroup === 'all' ? 0 : (options.focusGroup + 1) % count;
    return [
      groupTarget(
        next,
        expandToMinSize(rect(x - r * 0.866, y - r, r * 1.732, 2 * r), FINGER_PX),
        0,
      ),
    ];
  }
  return groups.map((each, col) =>
    groupTarget(each.id, expandToMinSize(rect(each.x, each.y, 0, 0), MOUSE_PX), col),
  );
}

/** Nodes; where one has several copies, each with its own log to press, if that is high enough. */
function hostTargets({ zones, hosts }: Placed, m: LayoutMetrics, minSizePx: number) {
  return [...hosts.values()].flatMap((host): readonly GridHitTarget[] => {
    const zone = zones.findIndex(({ az }) => az === host.az);
    const place = { row: 3 + host.row, col: zone * m.nodeCols + host.col };
    const { id, rect: box, power, visibleSegments, segments } = host;
    const logs =
      visibleSegments.length < 2
        ? []
        : visibleSegments.filter((segment) => segment.rect.h >= minSizePx);
    const held = segments.filter((segment) => !logs.some((log) => log.id === segment));
    return [
      { ...entityTarget('node', id, box), power, segments: held, ...place },
      ...logs.map((segment): GridHitTarget => {
        return { ...entityTarget('segment', segment.id, segment.rect), power: null, ...place };
      }),
    ];
  });
}

/** Everything that can be pressed, in grid order: client, services, zones, instances, groups, nodes row by row. */
export function buildClusterHitTargets(
  placed: Placed,
  client: Rect,
  groups: number,
  m: LayoutMetrics,
  options: LayoutOptions,
): readonly GridHitTarget[] {
  const minSizePx = minTargetSizePx(m, options);
  const services = placed.services.map(({ id, rect: box }, k): GridHitTarget => {
    return { ...entityTarget('service', id, box), power: null, row: -1, col: 1 + k };
  });
  const inOrder = [
    ...zoneTargets(placed),
    ...instanceTargets(placed, minSizePx),
    ...groupTargets(placed, groups, m, options),
    ...hostTargets(placed, m, minSizePx),
  ].sort((a, b) => a.row - b.row || a.col - b.col);
  return [
    { ...entityTarget('client', 'clients', client), power: null, row: -1, col: 0 },
    ...services,
    ...inOrder,
  ];
}
