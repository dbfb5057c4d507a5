import type { World } from '../../sim/aurora/view/view-actors.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/** True once the world is at or past a position, or has no event left to process before it. */
export const hasReached = (world: World, to: Position): boolean =>
  comparePositions(world.position, to) >= 0 || !world.hasEventBy(to);
