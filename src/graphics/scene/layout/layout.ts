/**
 * Computes the position of everything in the cluster scene, without drawing anything.
 *
 * `layoutCluster` takes a `LayoutTopology` (the structure of a cluster, without its changing state)
 * and a viewport size, and returns a `ClusterLayout` in CSS pixels. `layout-metrics.ts` chooses the
 * dimensions for the viewport, the files beside it place the instances, nodes, groups and services,
 * and `layout-hit-targets.ts` derives the clickable areas.
 */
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
  HexagonLayout,
  HostLayout,
  InstanceLayout,
  InstanceStackLayout,
  LayoutOptions,
  LayoutSize,
  LayoutTopology,
  ZoneLayout,
} from './layout-types.ts';

/** The width of an AZ's name at its top left. The power button is added to this. */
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

/** The space that the wires need to pass around the outer side of the hexagon. */
const WIRE_CLEARANCE_PX = 34;

/** Places the focused group's hexagon below the writer. */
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
    y: metrics.rowY + metrics.hexagonOffset + metrics.r,
    r: metrics.r,
  };
}

/** Places the client above the writer, slightly left of its center. */
const layoutClient = ({ x, y, w }: Rect, metrics: LayoutMetrics): ClusterLayout['client'] => ({
  x: Math.round(x + w / 2 - metrics.r * 0.2),
  y: y - metrics.client,
  r: metrics.narrow ? 5 : 7,
});

/**
 * Returns each AZ's area for drawing a page reconstruction. It starts below the hexagon or, if that
 * leaves too little height, just below the instances.
 */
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
    bottomY - below >= MIN_REBUILD_HEIGHT_PX
      ? below
      : metrics.rowY + metrics.instanceHeight / 2 + 6,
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
 * Lays out a cluster in a viewport. The three AZs are columns, with the instances at the top and
 * the storage nodes at the bottom. The writer has its client above it and the focused group below
 * it. The result depends only on the arguments.
 */
export function layoutCluster(
  topology: LayoutTopology,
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
  GridHitTarget,
  LayoutOptions,
  LayoutSize,
  LayoutTopology,
} from './layout-types.ts';
export { layoutTopologyOf } from './layout-types.ts';
