import type { Rect } from '../drawing/display-list.ts';
import { center, rect, right } from '../drawing/geometry.ts';
import type { EntityKind } from '../drawing/picture.ts';
import { cyclesGroupsOnTap } from './layout-groups.ts';
import { type LayoutMetrics, MOUSE_TARGET_PX, TOUCH_TARGET_PX } from './layout-metrics.ts';
import type { ClusterLayout, GridHitTarget, LayoutOptions } from './layout-types.ts';

type LayoutWithoutTargets = Omit<ClusterLayout, 'hitTargets'>;

/** Returns the minimum size of a hit target for touch or mouse input. */
export const minTargetSizePx = (
  metrics: LayoutMetrics,
  { coarsePointer }: LayoutOptions,
): number => (coarsePointer || metrics.narrow ? TOUCH_TARGET_PX : MOUSE_TARGET_PX);

/** Expands a box around its center to at least `minSizePx` in each dimension. */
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

function zoneTargets({ zones }: LayoutWithoutTargets): readonly GridHitTarget[] {
  return zones.map(({ az, header }, col) => ({
    ...entityTarget('zone', az, header),
    powerButton: rect(right(header) - TOUCH_TARGET_PX, header.y, TOUCH_TARGET_PX, header.h),
    row: 0,
    col,
  }));
}

function instanceTargets(
  { zones, instances }: LayoutWithoutTargets,
  minSizePx: number,
): readonly GridHitTarget[] {
  return [...instances.values()].map(({ id, az, rect: box, powerButton }) => ({
    ...entityTarget('instance', id, expandToMinSize(box, minSizePx)),
    powerButton: powerButton && expandToMinSize(powerButton, minSizePx),
    row: 1,
    col: zones.findIndex((zone) => zone.az === az),
  }));
}

function groupTargets(
  { groups, hexagon: { x, y, r } }: LayoutWithoutTargets,
  count: number,
  metrics: LayoutMetrics,
  options: LayoutOptions,
): readonly GridHitTarget[] {
  const groupTarget = (id: number, box: Rect, col: number): GridHitTarget => ({
    ...entityTarget('group', String(id), box),
    powerButton: null,
    row: 2,
    col,
  });
  if (count < 2) return [];
  if (cyclesGroupsOnTap(metrics, options)) {
    const next = options.focusGroup === 'all' ? 0 : (options.focusGroup + 1) % count;
    return [
      groupTarget(
        next,
        expandToMinSize(rect(x - r * 0.866, y - r, r * 1.732, 2 * r), TOUCH_TARGET_PX),
        0,
      ),
    ];
  }
  return groups.map((each, col) =>
    groupTarget(each.id, expandToMinSize(rect(each.x, each.y, 0, 0), MOUSE_TARGET_PX), col),
  );
}

/**
 * Returns a hit target for each storage node. If a node shows several segments, each that is tall
 * enough also gets its own target.
 */
function hostTargets(
  { zones, hosts }: LayoutWithoutTargets,
  metrics: LayoutMetrics,
  minSizePx: number,
) {
  return [...hosts.values()].flatMap((host): readonly GridHitTarget[] => {
    const zone = zones.findIndex(({ az }) => az === host.az);
    const cell = { row: 3 + host.row, col: zone * metrics.nodeCols + host.col };
    const { id, rect: box, powerButton, visibleSegments, segments } = host;
    const targeted =
      visibleSegments.length < 2
        ? []
        : visibleSegments.filter((segment) => segment.rect.h >= minSizePx);
    const untargeted = segments.filter((segment) => !targeted.some((log) => log.id === segment));
    return [
      { ...entityTarget('node', id, box), powerButton, segments: untargeted, ...cell },
      ...targeted.map((segment): GridHitTarget => {
        return { ...entityTarget('segment', segment.id, segment.rect), powerButton: null, ...cell };
      }),
    ];
  });
}

/**
 * Returns all hit targets in grid order: the client, services, AZs, instances, groups, and then
 * nodes row by row.
 */
export function buildClusterHitTargets(
  layout: LayoutWithoutTargets,
  client: Rect,
  groups: number,
  metrics: LayoutMetrics,
  options: LayoutOptions,
): readonly GridHitTarget[] {
  const minSizePx = minTargetSizePx(metrics, options);
  const services = layout.services.map(({ id, rect: box }, k): GridHitTarget => {
    return { ...entityTarget('service', id, box), powerButton: null, row: -1, col: 1 + k };
  });
  const sorted = [
    ...zoneTargets(layout),
    ...instanceTargets(layout, minSizePx),
    ...groupTargets(layout, groups, metrics, options),
    ...hostTargets(layout, metrics, minSizePx),
  ].sort((a, b) => a.row - b.row || a.col - b.col);
  return [
    { ...entityTarget('client', 'clients', client), powerButton: null, row: -1, col: 0 },
    ...services,
    ...sorted,
  ];
}
