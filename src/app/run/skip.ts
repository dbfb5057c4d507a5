import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

/** After so much time it is asked again whether anything is still to come. Further ahead nothing is looked for. */
const STRIDES_US = [2, 8, 32, 128, 512, 2_000, 8_000, 50_000].map(millis);

/**
 * Goes straight to the next event that `predicate` describes, and to all that it brings about at once; no further than
 * something is to come.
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
  // What an event brings about comes in later ones of the same microsecond.
  player.seek(endOfInstant(player.position().timeUs));
}
