import type { Rect } from '../drawing/display-list.ts';
import { rect, right } from '../drawing/geometry.ts';
import { type LayoutMetrics, TOUCH_TARGET_PX } from './layout-metrics.ts';
import type { LayoutTopology, ServiceLayout, ZoneLayout } from './layout-types.ts';

const GAP_PX = 8;

/**
 * Lays out the services that have a status to report or are selected. Each service goes in the top
 * right corner of a different AZ, starting with the last AZ. On a phone, the services are icons in
 * the client's row.
 */
export function layoutServices(
  services: LayoutTopology['services'],
  selected: string | null,
  zones: readonly ZoneLayout[],
  client: Rect,
  { narrow }: LayoutMetrics,
): readonly ServiceLayout[] {
  const visible = services.filter(({ id, hasStatus }) => hasStatus || id === selected);
  const last = zones.at(-1);
  if (!last) return [];
  if (narrow) {
    let x = right(last.band);
    return visible.map(({ id }) => {
      x -= TOUCH_TARGET_PX;
      if (x < right(client) && x + TOUCH_TARGET_PX > client.x) x = client.x - TOUCH_TARGET_PX;
      return { id, rect: rect(x, TOUCH_TARGET_PX, TOUCH_TARGET_PX, TOUCH_TARGET_PX) };
    });
  }
  return visible.flatMap(({ id }, k) => {
    const zone = zones[zones.length - 1 - k];
    if (!zone) return [];
    const hasClient = client.x >= zone.band.x && client.x < right(zone.band);
    const x =
      GAP_PX + (hasClient ? Math.max(right(client), right(zone.header)) : right(zone.header));
    return [{ id, rect: rect(x, zone.header.y, right(zone.band) - GAP_PX - x, TOUCH_TARGET_PX) }];
  });
}
