import { least } from 'd3-array';
import type { Rect } from './display-list.ts';

type Axis = 'x' | 'y';

const ARROW_DIRECTIONS: Readonly<Record<string, readonly [axis: Axis, direction: 1 | -1]>> = {
  ArrowRight: ['x', 1],
  ArrowLeft: ['x', -1],
  ArrowDown: ['y', 1],
  ArrowUp: ['y', -1],
};

/** An item must be at least this far ahead to count as lying in the arrow key's direction. */
const MIN_ADVANCE_PX = 4;
/** A sideways offset counts this many times as much as distance in the arrow key's direction. */
const CROSS_AXIS_WEIGHT = 2;

export const isArrowKey = (key: string): boolean => key in ARROW_DIRECTIONS;

/**
 * Returns the weighted distance between two rectangles in an arrow key's direction, or infinity if
 * `to` does not lie in that direction.
 */
function directionalDistance(from: Rect, to: Rect, key: string): number {
  const [axis, direction] = ARROW_DIRECTIONS[key] ?? ['x', 1];
  const [across, side] = axis === 'x' ? (['y', 'h'] as const) : (['x', 'w'] as const);
  const along = (to[axis] - from[axis]) * direction;
  // The sideways gap is zero if the rectangles overlap on that axis.
  const gap = Math.max(
    0,
    from[across] - to[across] - to[side],
    to[across] - from[across] - from[side],
  );
  return along < MIN_ADVANCE_PX ? Number.POSITIVE_INFINITY : along + CROSS_AXIS_WEIGHT * gap;
}

export function findNearestInDirection<T>(
  items: readonly T[],
  from: Rect,
  key: string,
  rectOf: (item: T) => Rect,
): T | undefined {
  const distanceTo = (item: T): number => directionalDistance(from, rectOf(item), key);
  return least(
    items.filter((item) => distanceTo(item) < Infinity),
    distanceTo,
  );
}
