/** The ways to a tile. A wire keeps to the aisles, so that no record seems to pass through a node. */

import { sort } from 'd3-array';
import { interpolateNumber } from 'd3-interpolate';
import type { Point } from '../../drawing/display-list.ts';
import { bottom, center, right } from '../../drawing/geometry.ts';
import { PathBuilder, type Route } from '../../drawing/route.ts';
import type { MachinePlace } from '../layout/types.ts';

/** The aisle that serves a tile, and the tile's place along it. */
export interface Aisle {
  readonly y: number;
  readonly h: number;
  /** True if the tile is above the aisle. */
  readonly isAbove: boolean;
  readonly column: number;
}

const CORNER_PX = 6;
/** An arc's height, as a share of its length. */
const ARC_BEND = 0.16;

/** Traffic between storage nodes arcs over the tiles, so that it does not look like a wire. */
function arcBetween(from: Point, to: Point): Route {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  // It always bends upward or to the left, where the picture has its margins.
  const bend = ARC_BEND * (Math.abs(dx) > Math.abs(dy) ? Math.sign(dx) : -Math.sign(dy));
  const at = (t: number): Point => ({
    x: from.x + dx * t + dy * bend,
    y: from.y + dy * t - dx * bend,
  });
  return new PathBuilder().lineTo(from.x, from.y).curveTo(at(0.3), at(0.7), to.x, to.y).toRoute();
}

/** Returns the middle of a tile's part, if `ids` divide the range from 0 to 1 evenly. */
const shareOf = (ids: readonly string[], id: string): number =>
  (ids.indexOf(id) + 0.5) / ids.length;

/** The wires fan out between `startX`, where the instances end, and `endX`, where the tiles begin. */
export function createTileRouter(
  aisles: ReadonlyMap<string, Aisle>,
  wiredIds: readonly string[],
  startX: number,
  endX: number,
) {
  // From top to bottom. A nearer tile's lane lies nearer its own row, so that no two wires cross.
  const all = sort(
    aisles,
    ([, { y }]) => y,
    ([, { isAbove }]) => !isAbove,
    ([, { isAbove, column }]) => (isAbove ? column : -column),
  ).map(([id]) => id);
  const wired = all.filter((id) => wiredIds.includes(id));
  return ({ kind, box: from }: MachinePlace, { id, box }: MachinePlace): Route => {
    const aisle = aisles.get(id);
    if (kind === 'node' || !aisle) return arcBetween(center(from), center(box));
    const order = wired.includes(id) ? wired : all;
    const neighbors = order.filter((each) => aisles.get(each)?.y === aisle.y);
    const laneY = aisle.y + aisle.h * (0.12 + 0.76 * shareOf(neighbors, id));
    const share = shareOf(order, id);
    const y = from.y + from.h * (0.1 + 0.8 * share);
    // A wire that has further to go bends sooner, and so stays clear of the others.
    const bendX = interpolateNumber(startX, endX)(0.5 + (laneY > y ? -0.5 : 0.5) * (share - 0.5));
    const { x } = center(box);
    return new PathBuilder()
      .lineTo(right(from), y)
      .curveTo({ x: bendX, y }, { x: bendX, y: laneY }, endX, laneY)
      .cornerTo({ x, y: laneY }, x, aisle.isAbove ? bottom(box) : box.y, CORNER_PX)
      .toRoute(true);
  };
}
