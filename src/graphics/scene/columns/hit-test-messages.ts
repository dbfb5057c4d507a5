import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import type { DisplayItem, Point, Scene } from '../drawing/display-list.ts';
import { center, rect } from '../drawing/geometry.ts';
import type { EntityRef, HitTarget } from '../drawing/picture.ts';

/** The maximum distance from a message's center that counts as a hit. */
const HIT_RADIUS_PX = 14;

/**
 * Returns the center of a message's glyph, or null for any other item, such as its trail or label.
 */
function glyphPosition(item: DisplayItem): Point | null {
  if (item.role !== 'flight') return null;
  switch (item.kind) {
    case 'rect':
      return center(item);
    case 'circle':
    case 'path':
      return item;
    case 'poly':
      return item.closed ? { x: item.points[0] ?? 0, y: item.points[3] ?? 0 } : null;
    default:
      return null;
  }
}

/** Returns the entity that a message refers to: its page, or else its last redo record. */
function entityOfFlight({ page, last }: FlightView): EntityRef | null {
  if (page !== null) return { kind: 'page', id: String(page) };
  return last === null ? null : { kind: 'record', id: String(last) };
}

/**
 * Returns the message nearest to a point in the scene, or null if none is within `HIT_RADIUS_PX`.
 */
export function hitTestMessage(
  scene: Scene,
  view: ClusterView,
  px: number,
  py: number,
): HitTarget | null {
  let nearest: HitTarget | null = null;
  let nearestPx = HIT_RADIUS_PX;
  for (const item of scene.front) {
    const position = glyphPosition(item);
    const flight = position && view.flights.find(({ id }) => String(id) === item.of);
    const distancePx = position ? Math.hypot(position.x - px, position.y - py) : nearestPx;
    if (!position || !flight || distancePx >= nearestPx) continue;
    nearestPx = distancePx;
    const { id, kind } = flight;
    nearest = {
      id: String(id),
      name: kind,
      entity: entityOfFlight(flight),
      ...rect(position.x, position.y, 1, 1),
    };
  }
  return nearest;
}
