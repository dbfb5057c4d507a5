import { bisector } from 'd3-array';
import {
  type CursorStop,
  cursorStopsOnLane,
  findLane,
} from '../../../../graphics/scene/spacetime/cursor.ts';
import type { SpacetimeDiagram } from '../../../../graphics/scene/spacetime/diagram.ts';
import type { SpacetimeLayout } from '../../../../graphics/scene/spacetime/seen.ts';

export interface LaneCursor {
  readonly lane: string;
  readonly markId: string;
}

const byTime = bisector((stop: CursorStop) => stop.atUs);

/** Where the cursor goes with a key; undefined for keys that do not move it, null where nothing is. */
export function cursorAfter(
  key: string,
  cursor: LaneCursor | null,
  { layout }: SpacetimeDiagram,
): CursorStop | null | undefined {
  if (!/^Arrow/.test(key)) return undefined;
  const here = cursor && stopOf(layout, cursor);
  if (!here) return firstStop(layout);
  if (key === 'ArrowLeft' || key === 'ArrowRight')
    return along(layout, here, key === 'ArrowLeft' ? -1 : 1);
  return across(layout, here, key === 'ArrowUp' ? -1 : 1);
}

export const stopOf = (plan: SpacetimeLayout, { lane, markId }: LaneCursor): CursorStop | null =>
  cursorStopsOnLane(plan, findLane(plan, lane)?.id ?? lane).find(
    (each) => each.markId === markId,
  ) ?? null;

/** The newest on the lane of whoever writes that can be seen. */
function firstStop(plan: SpacetimeLayout): CursorStop | null {
  const stops = cursorStopsOnLane(plan, plan.lanes.writerId);
  return stops[byTime.right(stops, plan.toUs) - 1] ?? null;
}

function along(plan: SpacetimeLayout, here: CursorStop, by: 1 | -1): CursorStop {
  const stops = cursorStopsOnLane(plan, here.lane);
  const at = stops.findIndex(({ markId }) => markId === here.markId);
  return stops[at + by] ?? here;
}

/** The nearest in time on the next lane on that side which has anything. */
function across(plan: SpacetimeLayout, here: CursorStop, by: 1 | -1): CursorStop {
  const { all } = plan.lanes;
  for (
    let i = all.findIndex(({ id }) => id === here.lane) + by;
    i >= 0 && i < all.length;
    i += by
  ) {
    const stops = cursorStopsOnLane(plan, all[i]?.id ?? '');
    const found = stops[byTime.center(stops, here.atUs)];
    if (found) return found;
  }
  return here;
}
