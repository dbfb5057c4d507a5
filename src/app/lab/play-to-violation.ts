import type { Counterexample } from '../../analysis/lab/broken-rule/counterexample.ts';
import type { Position } from '../../sim/engine/time.ts';
import { PLAYBACK_RATES } from '../player/playback.ts';
import type { RunPlayer } from '../run/run-player.ts';

/**
 * The approximate upper limit on a counterexample's playback time. Shorter counterexamples play at
 * `MIN_RATE_US`, which is slow enough to follow.
 */
const MAX_PLAYBACK_S = 15;
const MIN_RATE_US = 1_000;

export function playToViolation(player: RunPlayer, from: Position, found: Counterexample): void {
  const { at, count } = found.violation;
  // Some violations appear only after seconds of little activity, so play long runs faster.
  const minRateUs = Math.max(MIN_RATE_US, (at.timeUs - from.timeUs) / MAX_PLAYBACK_S);
  player.setRate(PLAYBACK_RATES.findLast((rateUs) => rateUs <= 2 * minRateUs) ?? minRateUs);
  player.playUntil({
    matches: (event) => event.count >= count,
    deadlineUs: () => at.timeUs,
    onTimeout: () => undefined,
  });
}
