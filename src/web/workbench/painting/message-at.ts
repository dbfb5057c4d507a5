import { least } from 'd3-array';
import type { ClusterPicture } from '../../../graphics/scene/cluster/cluster-picture.ts';
import type { Point } from '../../../graphics/scene/drawing/display-list.ts';
import type { EntityRef } from '../../../graphics/scene/drawing/picture.ts';

/** The maximum distance from a message's center that counts as a hit. */
const HIT_RADIUS_PX = 14;

/** Returns what the message at a point refers to: its page, or else its last redo record. */
export function messageEntityAt(
  messages: ClusterPicture['messages'],
  point: Point,
): EntityRef | null {
  const distanceTo = ({ x, y }: Point): number => Math.hypot(x - point.x, y - point.y);
  const nearest = least(messages, distanceTo);
  if (!nearest || distanceTo(nearest) >= HIT_RADIUS_PX) return null;
  const { page, last } = nearest.flight;
  if (page !== null) return { kind: 'page', id: String(page) };
  return last === null ? null : { kind: 'record', id: String(last) };
}
