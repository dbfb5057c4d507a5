/** Slows playback over brief work. Like a paced phase, this leaves the player's rate unchanged. */
import type { Micros } from '../../sim/engine/time.ts';
import type { SlowMotion, Stretch } from '../run/run-player.ts';
import { simulatedUsPerFrame } from './playback.ts';
import type { StopPredicate } from './playhead.ts';

/** Returns how far a frame advances: at the slowest rate, and not past the end of any stretch. */
export const stretchedSpanUs = (
  stretches: readonly Stretch[],
  shownUs: number,
  wallMs: number,
  rateUs: Micros,
): number =>
  Math.min(
    simulatedUsPerFrame(wallMs, rateUs),
    ...stretches.flatMap(({ fromUs, toUs, seconds }) => [
      simulatedUsPerFrame(wallMs, (toUs - fromUs) / seconds),
      toUs - shownUs,
    ]),
  );

/** Extends a stop predicate to the events that may start a stretch, at which playback goes on. */
export function watchForStretch(slowMotion: SlowMotion | null, shouldPause: StopPredicate) {
  let isFound = false;
  const shouldStop: StopPredicate = slowMotion
    ? (event) => {
        if (shouldPause?.(event)) return true;
        isFound = slowMotion.mayStart(event);
        return isFound;
      }
    : shouldPause;
  return { shouldStop, isFound: () => isFound };
}
