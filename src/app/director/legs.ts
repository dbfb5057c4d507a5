/** The ways to travel: a cut, an animation, a time-lapse and playback. */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
} from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { afterSeek } from '../run/after-seek.ts';
import type { PlayerState, RunPlayer } from '../run/run-player.ts';
import { type Legs, travelerOf, type Wait } from './traveler.ts';

interface PlayerDeps {
  readonly player: RunPlayer;
}

export interface TravelDeps extends PlayerDeps {
  readonly frames: FrameScheduler;
  reducedMotion(): boolean;
}

/** If the simulation cannot keep up with playback, a cut ends the leg after twice its time, or after this long. */
const MIN_TIMEOUT_MS = 4_000;

const isFastForward = ({ player }: PlayerDeps): boolean => travelerOf(player).isFastForward();
const mustCut = (deps: TravelDeps): boolean => isFastForward(deps) || deps.reducedMotion();

/** Starts a trip. Resolves at its end, or as soon as an animation has started. */
export function setOff(player: RunPlayer, legs: Legs): Promise<void> {
  travelerOf(player).go(legs);
  return afterSeek(player);
}

/** Like `frames.after`, but a hidden page stops the timer, and it starts over on the reader's return. */
export function afterVisible(frames: FrameScheduler, ms: number, callback: () => void): () => void {
  let cancelTimer = (): void => {};
  const restart = (): void => {
    cancelTimer();
    if (!frames.isVisible()) return;
    cancelTimer = frames.after(ms, () => {
      unsubscribe();
      callback();
    });
  };
  const unsubscribe = frames.onVisibilityChange(restart);
  restart();
  return () => {
    cancelTimer();
    unsubscribe();
  };
}

export const delay =
  (deps: TravelDeps, ms: number): Wait =>
  (done) =>
    afterVisible(deps.frames, isFastForward(deps) ? 0 : ms, done);

const endOfState =
  (player: RunPlayer, state: PlayerState): Wait =>
  (done) =>
    player.subscribe(() => player.state() === state || done());

export function* settle({ player }: PlayerDeps): Legs {
  while (player.state() === 'seeking') yield endOfState(player, 'seeking');
}

/** Waits for work outside the player, such as a second simulation. */
export function* waitFor(work: () => Promise<unknown>): Legs {
  let isOver = false;
  // The player's subscribers learn of the previous leg only after this task's batch.
  const end = Promise.resolve()
    .then(work)
    .then(() => (isOver = true));
  while (!isOver)
    yield (done) => {
      void end.then(done);
      return () => {};
    };
}

export function* cut(deps: PlayerDeps, to: Position): Legs {
  deps.player.seek(to);
  yield* settle(deps);
}

/**
 * Goes to a position, or to the next matching event, in at least `ms`. It cuts if that is 0. After a
 * hold, the rest of the way takes the rest of the time. `onStart` is called at each such start.
 */
export function* animate(
  deps: PlayerDeps,
  goal: Position | ((event: AuroraEvent) => boolean),
  ms: number,
  onStart?: () => void,
): Legs {
  const { player } = deps;
  const fromUs = player.position().timeUs;
  player.stepTo(goal, ms);
  onStart?.();
  yield* settle(deps);
  const to = player.destination();
  while (player.state() === 'stepping') {
    if (ms === 0 || isFastForward(deps)) return player.finishStep();
    const wasInterrupted = yield endOfState(player, 'stepping');
    const now = player.position();
    if (wasInterrupted && player.state() === 'paused' && comparePositions(now, to) < 0) {
      player.stepTo(to, (ms * (to.timeUs - now.timeUs)) / Math.max(1, to.timeUs - fromUs));
      onStart?.();
    }
  }
}

interface TimeLapse {
  readonly toUs: Micros;
  readonly strideUs: Micros;
  /** How long each jump but the last is shown. */
  readonly jumpMs: number;
  /** Resolves when all else on screen has reached the player. */
  catchUp?(): Promise<unknown>;
}

/** Moves in jumps, so that the picture's values can be read, and no jump can freeze the page. */
export function* timeLapse(deps: TravelDeps, { toUs, strideUs, jumpMs, catchUp }: TimeLapse): Legs {
  const { player, frames } = deps;
  for (let us = player.position().timeUs; us < toUs;) {
    const startMs = frames.now();
    us = mustCut(deps) ? toUs : Math.min(toUs, us + strideUs);
    yield* cut(deps, endOfInstant(us));
    if (catchUp) yield* waitFor(catchUp);
    if (us < toUs && !mustCut(deps))
      yield delay(deps, Math.max(jumpMs / 2, jumpMs - (frames.now() - startMs)));
  }
}

/** Plays at `rateUs`, and then restores the speed. */
export function* play(deps: TravelDeps, untilUs: Micros, rateUs: number): Legs {
  const { player } = deps;
  const userRateUs = player.rateUs();
  const timeoutMs = Math.max(MIN_TIMEOUT_MS, (2_000 * (untilUs - player.shownUs())) / rateUs);
  let hasArrived = false;
  const playback: Wait = (done) => {
    const onTimeout = (): void => {
      hasArrived = true;
      done();
    };
    player.playUntil({ matches: () => false, deadlineUs: () => untilUs, onTimeout });
    return delay(deps, timeoutMs)(done);
  };
  try {
    player.setRate(rateUs);
    while (!hasArrived && !mustCut(deps) && (yield playback));
    if (!hasArrived) yield* cut(deps, endOfInstant(untilUs));
  } finally {
    // A pause would also stop the seek of the act that has ended the trip.
    if (!hasArrived && player.isWaiting() && player.state() !== 'seeking') player.pause();
    player.setRate(userRateUs);
  }
}
