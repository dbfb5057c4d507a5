import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display-list.ts';
import { clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import { layoutGroups } from './layout-groups.ts';
import { buildClusterHitTargets, expandToMinSize, minTargetSizePx } from './layout-hit-targets.ts';
import { layoutInstances } from './layout-instances.ts';
import { computeLayoutMetrics, type LayoutMetrics, TOUCH_TARGET_PX } from './layout-metrics.ts';
import { layoutNodes } from './layout-nodes.ts';
import { layoutServices } from './layout-services.ts';
import type {
  ClusterLayout,
  ClusterTopology,
  HexagonLayout,
  HostLayout,
  InstanceLayout,
  InstanceStackLayout,
  LayoutOptions,
  LayoutSize,
  ZoneLayout,
} from './layout-types.ts';

/** A zone's name and its sign of power, at its top left. */
const ZONE_HEADER_WIDTH_PX = { narrow: 52, wide: 62 } as const;

function layoutZone(
  az: Az,
  index: number,
  { heightPx }: LayoutSize,
  metrics: LayoutMetrics,
): ZoneLayout {
  const x = index * (metrics.zoneWidth + metrics.zoneGap);
  const w = TOUCH_TARGET_PX + ZONE_HEADER_WIDTH_PX[metrics.narrow ? 'narrow' : 'wide'];
  const header = rect(x, metrics.narrow ? 0 : 3, w, TOUCH_TARGET_PX);
  return { az, band: rect(x, 0, metrics.zoneWidth, heightPx), header };
}

/** Wires go around the outer side of the hexagon, and need so much room there. */
const WIRE_CLEARANCE_PX = 34;

/** The group at hand, below whoever it hangs from. */
function layoutHexagon(
  writer: InstanceLayout | undefined,
  zones: readonly ZoneLayout[],
  metrics: LayoutMetrics,
): HexagonLayout {
  const [first, last] = [zones[0]?.band, zones.at(-1)?.band];
  const x = writer ? writer.rect.x + writer.rect.w / 2 : metrics.zoneWidth / 2;
  const half = metrics.r * 0.866 + WIRE_CLEARANCE_PX;
  const [left, end] = [first?.x ?? 0, last ? right(last) : metrics.zoneWidth];
  return {
    x: clamp(x, left + half, end - half),
    y: metrics.rowY + metrics.drop + metrics.r,
    r: metrics.r,
  };
}

/** Above whoever answers, a little aside of what hangs below. */
const layoutClient = ({ x, y, w }: Rect, metrics: LayoutMetrics): ClusterLayout['client'] => ({
  x: Math.round(x + w / 2 - metrics.r * 0.2),
  y: y - metrics.client,
  r: metrics.narrow ? 5 : 7,
});

/** A page is rebuilt below the group, or from the instances down where that is too low. */
function layoutRebuildAreas(
  zones: readonly ZoneLayout[],
  { y, r }: HexagonLayout,
  metrics: LayoutMetrics,
): ReadonlyMap<Az, Rect> {
  const [first, last] = [zones[0]?.band, zones.at(-1)?.band];
  if (!first || !last) return new Map();
  const bottomY = metrics.nodesY - 8;
  const below = y + r + 8;
  const top = Math.round(
    bottomY - below >= MIN_REBUILD_HEIGHT_PX ? below : metrics.rowY + metrics.capsule / 2 + 6,
  );
  return new Map(
    zones.map(({ az, band }) => {
      const { x, w } = metrics.narrow ? { x: first.x, w: right(last) - first.x } : band;
      return [az, insetRect(rect(x, top, w, bottomY - top), metrics.narrow ? 4 : 6, 0)];
    }),
  );
}

const MIN_REBUILD_HEIGHT_PX = 120;

/**
 * Places a cluster in a viewport: three zones as columns, whoever writes with its client above and the group
 * at hand below, and the nodes at the foot. The same input gives the same layout.
 */
export function layoutCluster(
  topology: ClusterTopology,
  viewport: LayoutSize,
  options: LayoutOptions,
): ClusterLayout {
  const metrics = computeLayoutMetrics(topology, viewport);
  const selected = options.selected ?? null;
  const zones = topology.zones.map((az, index) => layoutZone(az, index, viewport, metrics));
  const instances = new Map<string, InstanceLayout>();
  const hosts = new Map<string, HostLayout>();
  const stacks: InstanceStackLayout[] = [];
  for (const { az, band } of zones) {
    const { instances: places, stack } = layoutInstances(az, band, topology, metrics, selected);
    for (const instance of places) instances.set(instance.id, instance);
    if (stack) stacks.push(stack);
    const zoneHosts = topology.hosts.filter((host) => host.az === az);
    for (const host of layoutNodes(zoneHosts, band, metrics, options)) hosts.set(host.id, host);
  }
  const writer = instances.get(topology.writerId ?? '');
  const hexagon = layoutHexagon(writer, zones, metrics);
  const client = layoutClient(writer?.rect ?? rect(hexagon.x, metrics.rowY, 0, 0), metrics);
  const clientBox = expandToMinSize(
    rect(client.x, client.y, 0, 0),
    minTargetSizePx(metrics, options),
  );
  const visibleSegments = [...hosts.values()].flatMap((host) => host.visibleSegments);
  const zone = zones.find(({ az }) => az === writer?.az);
  const layout = {
    viewport,
    narrow: metrics.narrow,
    client,
    services: layoutServices(topology.services, selected, zones, clientBox, metrics),
    zones,
    instances,
    stacks,
    hexagon,
    groups: layoutGroups(topology.groups, hexagon, zone, zones, metrics, options),
    hosts,
    segments: new Map(visibleSegments.map((segment) => [segment.id, segment])),
    replacementSlots: topology.replacementSlots,
    nodesY: metrics.nodesY,
    rebuildAreas: layoutRebuildAreas(zones, hexagon, metrics),
  };
  return {
    ...layout,
    hitTargets: buildClusterHitTargets(layout, clientBox, topology.groups, metrics, options),
  };
}

export type {
  ClusterLayout,
  ClusterTopology,
  GridHitTarget,
  LayoutOptions,
  LayoutSize,
} from './layout-types.ts';
export { clusterTopologyOf } from './layout-types.ts';
