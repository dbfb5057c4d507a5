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

/**
 * Returns the cursor position after a key press: undefined if the key does not move the cursor, or
 * null if there is no event to move to.
 */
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

export const findCursorStop = (layout: SpacetimeLayout, { lane, markId }: LaneCursor) =>
  cursorStopsOnLane(layout, findLane(layout, lane)?.id ?? lane).find(
    (each) => each.markId === markId,
  ) ?? null;

/** Returns the latest visible event on the writer's lane. */
function initialStop(layout: SpacetimeLayout): CursorStop | null {
  const stops = cursorStopsOnLane(layout, layout.lanes.writerId);
  return stops[byTime.right(stops, layout.toUs) - 1] ?? null;
}

function moveAlongLane(layout: SpacetimeLayout, current: CursorStop, direction: 1 | -1) {
  const stops = cursorStopsOnLane(layout, current.lane);
  const index = stops.findIndex(({ markId }) => markId === current.markId);
  return stops[index + direction] ?? current;
}

/** Moves to the closest event in time on the next non-empty lane in the given direction. */
function moveAcrossLanes(layout: SpacetimeLayout, current: CursorStop, direction: 1 | -1) {
  const { all } = layout.lanes;
  const lanes = direction === 1 ? all : all.toReversed();
  for (const lane of lanes.slice(lanes.findIndex(({ id }) => id === current.lane) + 1)) {
    const stops = cursorStopsOnLane(layout, lane.id);
    const found = stops[byTime.center(stops, current.atUs)];
    if (found) return found;
  }
  return current;
}
