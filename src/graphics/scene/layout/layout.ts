import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display.ts';
import { clamp, inset, rect, right } from '../drawing/geometry.ts';
import { placeGroups } from './layout-groups.ts';
import { placeInstances } from './layout-instances.ts';
import { FINGER_PX, type LayoutMetrics, metricsFor } from './layout-metrics.ts';
import { placeNodes } from './layout-nodes.ts';
import { placeServices } from './layout-services.ts';
import { buildClusterHitTargets, expandToMinSize, minTargetSizePx } from './layout-spots.ts';
import type {
  ClusterLayout,
  HexagonPlace,
  HostPlace,
  InstancePlace,
  LayoutOptions,
  StackPlace,
  Topology,
  Viewport,
  ZonePlace,
} from './layout-types.ts';

/** A zone's name and its sign of power, at its top left. */
const HEADER_PX = { narrow: 52, wide: 62 } as const;

function placeZone(az: Az, at: number, { heightPx }: Viewport, m: LayoutMetrics): ZonePlace {
  const x = at * (m.zoneWidth + m.zoneGap);
  const w = FINGER_PX + HEADER_PX[m.narrow ? 'narrow' : 'wide'];
  const header = rect(x, m.narrow ? 0 : 3, w, FINGER_PX);
  return { az, band: rect(x, 0, m.zoneWidth, heightPx), header };
}

/** Wires go around the outer side of the hexagon, and need so much room there. */
const AROUND_PX = 34;

/** The group at hand, below whoever it hangs from. */
function placeHexagon(
  lead: InstancePlace | undefined,
  zones: readonly ZonePlace[],
  m: LayoutMetrics,
): HexagonPlace {
  const [first, last] = [zones[0]?.band, zones.at(-1)?.band];
  const x = lead ? lead.rect.x + lead.rect.w / 2 : m.zoneWidth / 2;
  const half = m.r * 0.866 + AROUND_PX;
  const [left, end] = [first?.x ?? 0, last ? right(last) : m.zoneWidth];
  return { x: clamp(x, left + half, end - half), y: m.rowY + m.drop + m.r, r: m.r };
}

/** Above whoever answers, a little aside of what hangs below. */
const placeClient = ({ x, y, w }: Rect, m: LayoutMetrics): ClusterLayout['client'] => ({
  x: Math.round(x + w / 2 - m.r * 0.2),
  y: y - m.client,
  r: m.narrow ? 5 : 7,
});

/** A page is rebuilt below the group, or from the instances down where that is too low. */
function placeRebuilds(
  zones: readonly ZonePlace[],
  { y, r }: HexagonPlace,
  m: LayoutMetrics,
): ReadonlyMap<Az, Rect> {
  const [first, last] = [zones[0]?.band, zones.at(-1)?.band];
  if (!first || !last) return new Map();
  const foot = m.nodesY - 8;
  const below = y + r + 8;
  const top = Math.round(
    foot - below >= MIN_REBUILD_HEIGHT_PX ? below : m.rowY + m.capsule / 2 + 6,
  );
  return new Map(
    zones.map(({ az, band }) => {
      const { x, w } = m.narrow ? { x: first.x, w: right(last) - first.x } : band;
      return [az, inset(rect(x, top, w, foot - top), m.narrow ? 4 : 6, 0)];
    }),
  );
}

const MIN_REBUILD_HEIGHT_PX = 120;

/**
 * Places a cluster in a viewport: three zones as columns, whoever writes with its client above and the group
 * at hand below, and the nodes at the foot. The same input gives the same layout.
 */
export function layoutCluster(
  topology: Topology,
  viewport: Viewport,
  options: LayoutOptions,
): ClusterLayout {
  const m = metricsFor(topology, viewport);
  const selected = options.selected ?? null;
  const zones = topology.zones.map((az, at) => placeZone(az, at, viewport, m));
  const instances = new Map<string, InstancePlace>();
  const hosts = new Map<string, HostPlace>();
  const stacks: StackPlace[] = [];
  for (const { az, band } of zones) {
    const { places, stack } = placeInstances(az, band, topology, m, selected);
    for (const place of places) instances.set(place.id, place);
    if (stack) stacks.push(stack);
    const zoneHosts = topology.hosts.filter((host) => host.az === az);
    for (const host of placeNodes(zoneHosts, band, m, options)) hosts.set(host.id, host);
  }
  const lead = instances.get(topology.lead ?? '');
  const hexagon = placeHexagon(lead, zones, m);
  const client = placeClient(lead?.rect ?? rect(hexagon.x, m.rowY, 0, 0), m);
  const clientBox = expandToMinSize(rect(client.x, client.y, 0, 0), minTargetSizePx(m, options));
  const copies = [...hosts.values()].flatMap((host) => host.visibleSegments);
  const zone = zones.find(({ az }) => az === lead?.az);
  const placed = {
    viewport,
    narrow: m.narrow,
    client,
    services: placeServices(topology.services, selected, zones, clientBox, m),
    zones,
    instances,
    stacks,
    hexagon,
    groups: placeGroups(topology.groups, hexagon, zone, zones, m, options),
    hosts,
    segments: new Map(copies.map((segment) => [segment.id, segment])),
    later: topology.later,
    nodesY: m.nodesY,
    rebuild: placeRebuilds(zones, hexagon, m),
  };
  return {
    ...placed,
    hitTargets: buildClusterHitTargets(placed, clientBox, topology.groups, m, options),
  };
}

export type {
  ClusterLayout,
  GridHitTarget,
  LayoutOptions,
  Topology,
  Viewport,
} from './layout-types.ts';
export { topologyOf } from './layout-types.ts';
