import { bisector } from 'd3-array';
import { type CursorStop, laneOf, stopsOf } from '../../../../graphics/scene/spacetime/cursor.ts';
import type { Diagram } from '../../../../graphics/scene/spacetime/diagram.ts';
import type { SpacetimePlan } from '../../../../graphics/scene/spacetime/seen.ts';

export interface LaneCursor {
  readonly lane: string;
  readonly mark: string;
}

const byTime = bisector((stop: CursorStop) => stop.atUs);

/** Where the cursor goes with a key; undefined for keys that do not move it, null where nothing is. */
export function cursorAfter(
  key: string,
  cursor: LaneCursor | null,
  { plan }: Diagram,
): CursorStop | null | undefined {
  if (!/^Arrow/.test(key)) return undefined;
  const here = cursor && stopOf(plan, cursor);
  if (!here) return firstStop(plan);
  if (key === 'ArrowLeft' || key === 'ArrowRight')
    return along(plan, here, key === 'ArrowLeft' ? -1 : 1);
  return across(plan, here, key === 'ArrowUp' ? -1 : 1);
}

export const stopOf = (plan: SpacetimePlan, { lane, mark }: LaneCursor): CursorStop | null =>
  stopsOf(plan, laneOf(plan, lane)?.id ?? lane).find((each) => each.mark === mark) ?? null;

/** The newest on the lane of whoever writes that can be seen. */
function firstStop(plan: SpacetimePlan): CursorStop | null {
  const stops = stopsOf(plan, plan.lanes.writer);
  return stops[byTime.right(stops, plan.toUs) - 1] ?? null;
}

function along(plan: SpacetimePlan, here: CursorStop, by: 1 | -1): CursorStop {
  const stops = stopsOf(plan, here.lane);
  const at = stops.findIndex(({ mark }) => mark === here.mark);
  return stops[at + by] ?? here;
}

/** The nearest in time on the next lane on that side which has anything. */
function across(plan: SpacetimePlan, here: CursorStop, by: 1 | -1): CursorStop {
  const { all } = plan.lanes;
  for (
    let i = all.findIndex(({ id }) => id === here.lane) + by;
    i >= 0 && i < all.length;
    i += by
  ) {
    const stops = stopsOf(plan, all[i]?.id ?? '');
    const found = stops[byTime.center(stops, here.atUs)];
    if (found) return found;
  }
  return here;
}
