/** Plays from one moment of a run to a later one. */
import { deepEqual } from '../../scenario/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
} from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { parseRequests, type StepSelection } from '../stepper/step-selection.ts';

/** The approach to a moment plays for this long at the author's speed. */
export const APPROACH_SECONDS = 2;
/** Everything before the approach is fast-forwarded to fit in this time. */
const FAST_FORWARD_SECONDS = 2;
/** If the simulation cannot keep up, a seek finishes either leg, because it is faster than playback. */
const MAX_LEG_MS = 4_000;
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
  const { kind, count: startCount = 0 } = parseRequests(step).at(-1) ?? {};
  // A write's steps start at its change of the row, even if the writer must fetch the page first.
  const isStart = ({ count, notes }: AuroraEvent): boolean =>
    count >= startCount && (kind !== 'write' || notes.some(({ type }) => type === 'mtr-closed'));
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
    if (player.count() < startCount) player.seekUntil(at.timeUs, isStart);
    then(play);
  });
  return () => {
    for (const stop of stops) stop();
  };
}

function playLiveTo({ player, frames }: PlayDeps, at: Position): () => void {
  const rateUs = player.rateUs();
  let isDone = false;
  const cancels: (() => void)[] = [];
  const cancelWaits = (): void => {
    for (const cancel of cancels.splice(0)) cancel();
  };
  const stop = (): void => {
    if (isDone) return;
    isDone = true;
    cancelWaits();
    if (player.isWaiting()) player.pause();
    player.setRate(rateUs);
  };
  const arrive = (): void => {
    stop();
    player.seek(at);
  };
  const play = (untilUs: Micros, speedUs: number, next: () => void): void => {
    cancelWaits();
    player.setRate(speedUs);
    const onTimeout = () => isDone || player.batch(next);
    player.playUntil({ matches: () => false, deadlineUs: () => untilUs, onTimeout });
    const catchUp = (): void => {
      player.seek(endOfInstant(untilUs));
      cancels.push(whenPaused(player, () => player.position().timeUs < untilUs || next()));
    };
    cancels.push(frames.after(MAX_LEG_MS, () => player.batch(catchUp)));
  };
  // The moment may lie between two events of one microsecond, so playback ends just before it.
  const approach = (): void => play(at.timeUs - 1, rateUs, arrive);
  const start = (): void => {
    const approachUs = Math.floor(at.timeUs - APPROACH_SECONDS * rateUs);
    const fastRateUs = Math.ceil((approachUs - player.shownUs()) / FAST_FORWARD_SECONDS);
    if (fastRateUs > rateUs) play(approachUs, fastRateUs, approach);
    else approach();
  };
  // Adding the later acts may have started a replay.
  if (player.state() === 'seeking') cancels.push(whenPaused(player, start));
  else start();
  return stop;
}

/**
 * Plays to `at`, where the stepper follows the requests in `step`, if there are any. Returns a function
 * that abandons the playback and restores the speed.
 */
export const playTo = (deps: PlayDeps, at: Position, step: string | null): (() => void) =>
  step === null ? playLiveTo(deps, at) : stepTo(deps, at, step);
