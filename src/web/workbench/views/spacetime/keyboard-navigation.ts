import { bisector } from 'd3-array';
import {
  type CursorStop,
  cursorStopsOnLane,
  findLane,
} from '../../../../graphics/scene/spacetime/cursor.ts';
import type { SpacetimeDiagram } from '../../../../graphics/scene/spacetime/diagram.ts';
import type { SpacetimeLayout } from '../../../../graphics/scene/spacetime/spacetime-types.ts';

export interface LaneCursor {
  readonly lane: string;
  readonly markId: string;
}

const byTime = bisector((stop: CursorStop) => stop.atUs);

/** Where the cursor goes with a key; undefined for keys that do not move it, null where nothing is. */
export function moveLaneCursor(
  key: string,
  cursor: LaneCursor | null,
  { layout }: SpacetimeDiagram,
): CursorStop | null | undefined {
  if (!/^Arrow/.test(key)) return undefined;
  const current = cursor && findCursorStop(layout, cursor);
  if (!current) return initialStop(layout);
  if (key === 'ArrowLeft' || key === 'ArrowRight')
    return moveAlongLane(layout, current, key === 'ArrowLeft' ? -1 : 1);
  return moveAcrossLanes(layout, current, key === 'ArrowUp' ? -1 : 1);
}

export const findCursorStop = (
  plan: SpacetimeLayout,
  { lane, markId }: LaneCursor,
): CursorStop | null =>
  cursorStopsOnLane(plan, findLane(plan, lane)?.id ?? lane).find(
    (each) => each.markId === markId,
  ) ?? null;

/** The newest on the lane of whoever writes that can be seen. */
function initialStop(plan: SpacetimeLayout): CursorStop | null {
  const stops = cursorStopsOnLane(plan, plan.lanes.writerId);
  return stops[byTime.right(stops, plan.toUs) - 1] ?? null;
}

function moveAlongLane(plan: SpacetimeLayout, current: CursorStop, direction: 1 | -1): CursorStop {
  const stops = cursorStopsOnLane(plan, current.lane);
  const index = stops.findIndex(({ markId }) => markId === current.markId);
  return stops[index + direction] ?? current;
}

/** The nearest in time on the next lane on that side which has anything. */
function moveAcrossLanes(
  plan: SpacetimeLayout,
  current: CursorStop,
  direction: 1 | -1,
): CursorStop {
  const { all } = plan.lanes;
  for (
    let i = all.findIndex(({ id }) => id === current.lane) + direction;
    i >= 0 && i < all.length;
    i += direction
  ) {
    const stops = cursorStopsOnLane(plan, all[i]?.id ?? '');
    const found = stops[byTime.center(stops, current.atUs)];
    if (found) return found;
  }
  return current;
}
