import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { ReadonlyPlayer } from './run-player.ts';

/**
 * Returns the number of the first event at or after `position`, by binary search. The first probe
 * is the oldest cached event, because earlier events must be recomputed.
 */
export function findFirstEventAtOrAfter(
  player: Pick<ReadonlyPlayer, 'cachedRange' | 'eventAt'>,
  position: Position,
): number {
  const { from, to } = player.cachedRange();
  let [low, high] = [1, to + 1];
  for (let next = Math.min(from, to); low < high; next = Math.floor((low + high) / 2)) {
    const event = player.eventAt(next);
    if (event !== null && comparePositions(event, position) < 0) low = next + 1;
    else high = next;
  }
  return low;
}
