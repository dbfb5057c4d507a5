import type { Rect } from './display-list.ts';

type Axis = 'x' | 'y';

const ARROW_DIRECTIONS: Readonly<Record<string, readonly [axis: Axis, direction: 1 | -1]>> = {
  ArrowRight: ['x', 1],
  ArrowLeft: ['x', -1],
  ArrowDown: ['y', 1],
  ArrowUp: ['y', -1],
};

/** Nearer than this along the way of travel is beside, not beyond. */
const MIN_ADVANCE_PX = 4;
/** What lies off to the side is worth this many times its distance. */
const CROSS_AXIS_WEIGHT = 2;

/** Whether a key leads from one thing in a picture to another. */
export const isArrowKey = (key: string): boolean => key in ARROW_DIRECTIONS;

/** How far it is from one rectangle to another by a key; infinite where the other does not lie that way. */
function directionalDistance(from: Rect, to: Rect, key: string): number {
  const [axis, direction] = ARROW_DIRECTIONS[key] ?? ['x', 1];
  const [across, side] = axis === 'x' ? (['y', 'h'] as const) : (['x', 'w'] as const);
  const along = (to[axis] - from[axis]) * direction;
  // Nothing where they overlap.
  const gap = Math.max(
    0,
    from[across] - to[across] - to[side],
    to[across] - from[across] - from[side],
  );
  return along < MIN_ADVANCE_PX ? Number.POSITIVE_INFINITY : along + CROSS_AXIS_WEIGHT * gap;
}

/** The nearest thing in the direction of an arrow key. */
export function findNearestInDirection<T>(
  items: readonly T[],
  from: Rect,
  key: string,
  rectOf: (item: T) => Rect,
): T | undefined {
  let [best, bestPx]: [T | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
  for (const item of items) {
    const px = directionalDistance(from, rectOf(item), key);
    if (px < bestPx) [best, bestPx] = [item, px];
  }
  return best;
}
