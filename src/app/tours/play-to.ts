/** Plays from one moment of a run to a later one. */
import { deepEqual } from '../../scenario/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import { comparePositions, type Micros, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { parseRequests, type StepSelection } from '../stepping/step-selection.ts';

/** The approach to a moment plays for this long at the author's speed. */
export const APPROACH_SECONDS = 2;
/** Everything before the approach is fast-forwarded to fit in this time. */
const FAST_FORWARD_SECONDS = 2;
/** If the simulation cannot keep up, a seek finishes the rest, because it is faster than playback. */
const MAX_PLAYBACK_MS = 6_000;
/** The way to a step of a request takes at least this long. */
const STEP_MS = 2_500;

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

interface PlayDeps {
  readonly player: RunPlayer;
  readonly frames: FrameScheduler;
  readonly stepSelection: StepSelection;
}

/** Calls `next` when the seek or the step in progress ends, unless another jump replaces it. */
function whenPaused(player: RunPlayer, next: () => void): () => void {
  const jump = player.lastJump();
  const check = (): void => {
    if (player.lastJump() === jump && ['seeking', 'stepping'].includes(player.state())) return;
    unsubscribe();
    if (player.lastJump() === jump && player.state() === 'paused') player.batch(next);
  };
  const unsubscribe = player.subscribe(check);
  check();
  return unsubscribe;
}

/** Cuts to the start of the request, as the stepper does, and then plays it in the stepper's picture. */
function stepTo({ player, stepSelection }: PlayDeps, at: Position, step: string): () => void {
  const startCount = parseRequests(step).at(-1)?.count ?? 0;
  const stops: (() => void)[] = [];
  const then = (next: () => void): void => void stops.push(whenPaused(player, next));
  const play = (): void => {
    // A pause has stopped the seek short.
    if (player.count() < startCount && player.position().timeUs < at.timeUs) return;
    stepSelection.setState(step);
    if (comparePositions(player.position(), at) < 0) player.stepTo(at, STEP_MS);
    else player.seek(at);
  };
  then(() => {
    if (player.count() < startCount)
      player.seekUntil(at.timeUs, ({ count }) => count >= startCount);
    then(play);
  });
  return () => {
    for (const stop of stops) stop();
  };
}

function playLiveTo({ player, frames }: PlayDeps, at: Position): () => void {
  const rateUs = player.rateUs();
  let isDone = false;
  let cancelWait = (): void => {};
  const stop = (): void => {
    if (isDone) return;
    isDone = true;
    cancelTimer();
    cancelWait();
    if (player.isWaiting()) player.pause();
    player.setRate(rateUs);
  };
  const arrive = (): void => {
    stop();
    player.seek(at);
  };
  const cancelTimer = frames.after(MAX_PLAYBACK_MS, () => player.batch(arrive));
  const play = (untilUs: Micros, speedUs: number, next: () => void): void => {
    player.setRate(speedUs);
    const onTimeout = () => isDone || player.batch(next);
    player.playUntil({ matches: () => false, deadlineUs: () => untilUs, onTimeout });
  };
  // The moment may lie between two events of one microsecond, so playback ends just before it.
  const approach = (): void => play(at.timeUs - 1, rateUs, arrive);
  // Adding the later acts may have started a replay.
  cancelWait = whenPaused(player, () => {
    const approachUs = at.timeUs - APPROACH_SECONDS * rateUs;
    const fastRateUs = Math.ceil((approachUs - player.shownUs()) / FAST_FORWARD_SECONDS);
    if (fastRateUs > rateUs) play(approachUs, fastRateUs, approach);
    else approach();
  });
  return stop;
}

/**
 * Plays to `at`, where the stepper follows the requests in `step`, if there are any. Returns a function
 * that abandons the playback and restores the speed.
 */
export const playTo = (deps: PlayDeps, at: Position, step: string | null): (() => void) =>
  step === null ? playLiveTo(deps, at) : stepTo(deps, at, step);
