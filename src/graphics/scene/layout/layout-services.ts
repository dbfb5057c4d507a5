import type { Rect } from '../drawing/display.ts';
import { rect, right } from '../drawing/geometry.ts';
import { FINGER_PX, type LayoutMetrics } from './layout-metrics.ts';
import type { ServicePlace, Topology, ZonePlace } from './layout-types.ts';

const GAP = 8;

/**
 * What stands beside the cluster is at the top right while it has something to tell: one in each zone from the
 * last to the first, beside the zone's name. A phone has room for signs only, in the row of the client.
 */
export function placeServices(
  services: Topology['services'],
  selected: string | null,
  zones: readonly ZonePlace[],
  client: Rect,
  { narrow }: LayoutMetrics,
): readonly ServicePlace[] {
  const shown = services.filter(({ id, hasStatus }) => hasStatus || id === selected);
  const last = zones.at(-1);
  if (!last) return [];
  if (narrow) {
    let x = right(last.band);
    return shown.map(({ id }) => {
      x -= FINGER_PX;
      if (x < right(client) && x + FINGER_PX > client.x) x = client.x - FINGER_PX;
      return { id, rect: rect(x, FINGER_PX, FINGER_PX, FINGER_PX) };
    });
  }
  return shown.flatMap(({ id }, k) => {
    const zone = zones[zones.length - 1 - k];
    if (!zone) return [];
    const isBeside = client.x >= zone.band.x && client.x < right(zone.band);
    const x = GAP + (isBeside ? Math.max(right(client), right(zone.header)) : right(zone.header));
    return [{ id, rect: rect(x, zone.header.y, right(zone.band) - GAP - x, FINGER_PX) }];
  });
}
