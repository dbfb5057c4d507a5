/** Plays from one moment of a run to a later one. */
import { deepEqual } from '../../scenario/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import { comparePositions, type Micros, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** The approach to a moment plays for this long at the author's speed. */
const APPROACH_SECONDS = 2;
/** Everything before the approach is fast-forwarded to fit in this time. */
const FAST_FORWARD_SECONDS = 2;
/** If the simulation cannot keep up, a seek finishes the rest, because it is faster than playback. */
const MAX_PLAYBACK_MS = 6_000;

/**
 * Gives the player the later acts of `run`, if it is at an earlier moment of that run than `at`.
 * Returns false otherwise, and the caller must then open the run.
 */
export function continueRun(player: RunPlayer, run: Run, at: Position): boolean {
  const now = player.position();
  const pastOf = (each: Run): Run => ({
    ...each,
    interventions: each.interventions.filter((act) => comparePositions(act.at, now) < 0),
  });
  const past = pastOf(run);
  if (comparePositions(at, now) < 0 || !deepEqual(past, pastOf(player.run()))) return false;
  player.pause();
  const later = run.interventions.slice(past.interventions.length);
  if (later.length > 0 && !deepEqual(run, player.run())) player.interveneAll(later, now);
  return deepEqual(run, player.run());
}

/**
 * Plays to `at`, and calls `onArrive` once the final seek has started. Returns a function that
 * abandons the playback and restores the speed.
 */
export function playTo(
  { player, frames }: { readonly player: RunPlayer; readonly frames: FrameScheduler },
  at: Position,
  onArrive: () => void,
): () => void {
  const rateUs = player.rateUs();
  let isDone = false;
  const stop = (): void => {
    if (isDone) return;
    isDone = true;
    cancelTimer();
    if (player.isWaiting()) player.pause();
    player.setRate(rateUs);
  };
  const arrive = (): void => {
    stop();
    player.seek(at);
    onArrive();
  };
  const cancelTimer = frames.after(MAX_PLAYBACK_MS, () => player.batch(arrive));
  const play = (untilUs: Micros, speedUs: number, next: () => void): void => {
    player.setRate(speedUs);
    const onTimeout = () => isDone || player.batch(next);
    player.playUntil({ matches: () => false, deadlineUs: () => untilUs, onTimeout });
  };
  // The moment may lie between two events of one microsecond, so playback ends just before it.
  const approach = (): void => play(at.timeUs - 1, rateUs, arrive);
  const approachUs = at.timeUs - APPROACH_SECONDS * rateUs;
  const fastRateUs = Math.ceil((approachUs - player.shownUs()) / FAST_FORWARD_SECONDS);
  if (player.state() === 'seeking') arrive();
  else if (fastRateUs > rateUs) play(approachUs, fastRateUs, approach);
  else approach();
  return stop;
}
