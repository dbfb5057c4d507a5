import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

/**
 * `skipToEvent` searches with successive seeks of these lengths. It checks `shouldContinue` after
 * each seek, and gives up after the last.
 */
const STRIDES_US = [2, 8, 32, 128, 512, 2_000, 8_000, 50_000].map(millis);

/**
 * Seeks to the next event that satisfies `predicate`, including its immediate effects. Gives up
 * early if `shouldContinue` returns false.
 */
export async function skipToEvent(
  player: RunPlayer,
  predicate: (event: AuroraEvent) => boolean,
  shouldContinue: () => boolean,
): Promise<void> {
  for (const strideUs of STRIDES_US) {
    const toUs = player.position().timeUs + strideUs;
    let hasMatched = false;
    player.seekUntil(toUs, (event) => {
      hasMatched = predicate(event);
      return hasMatched;
    });
    if (!(await player.settled())) return;
    if (hasMatched || player.position().timeUs < toUs || !shouldContinue()) break;
  }
  // An event's immediate effects are later events in the same microsecond.
  player.seek(endOfInstant(player.position().timeUs));
}

/**
 * If the player is paused, processes the remaining events of the current microsecond, so that the
 * immediate effects of an action become visible.
 */
export function flushImmediateEvents(player: RunPlayer): void {
  if (player.state() === 'paused') player.seek(endOfInstant(player.position().timeUs));
}
