/** The ways to travel: a cut, an animation, a time-lapse and playback. */
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { Legs, Wait } from './traveler.ts';
import { afterVisible } from './visible-timer.ts';

export interface TravelDeps {
  readonly player: RunPlayer;
  readonly frames: FrameScheduler;
}

/** If the simulation cannot keep up with playback for this long, a cut ends the leg, because it is faster. */
const MAX_PLAYBACK_MS = 4_000;

export const delay =
  ({ frames }: TravelDeps, ms: number): Wait =>
  (done) =>
    afterVisible(frames, ms, done);

/** Waits for the seek or the step in progress. Returns true if the trip was held meanwhile. */
export function* settle({ player }: TravelDeps): Generator<Wait, boolean, boolean> {
  const isMoving = (): boolean => ['seeking', 'stepping'].includes(player.state());
  return isMoving() && (yield (done) => player.subscribe(() => isMoving() || done()));
}

export function* cut(deps: TravelDeps, to: Position): Legs {
  deps.player.seek(to);
  yield* settle(deps);
}

/** Takes at least `ms`. After a hold, the rest of the way takes the rest of the time. */
export function* animate(deps: TravelDeps, to: Position, ms: number): Legs {
  const { player } = deps;
  const restUs = (): Micros => to.timeUs - player.position().timeUs;
  const spanUs = restUs();
  do player.stepTo(to, spanUs > 0 ? (ms * restUs()) / spanUs : ms);
  while ((yield* settle(deps)) && restUs() > 0);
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
    us = Math.min(toUs, us + strideUs);
    yield* cut(deps, endOfInstant(us));
    if (catchUp)
      yield (done) => {
        void catchUp().then(done);
        return () => {};
      };
    if (us < toUs) yield delay(deps, Math.max(jumpMs / 2, jumpMs - (frames.now() - startMs)));
  }
}

/** Plays at `rateUs`, and then restores the speed. */
export function* play(deps: TravelDeps, untilUs: Micros, rateUs: number): Legs {
  const { player } = deps;
  const userRateUs = player.rateUs();
  let hasArrived = false;
  const playback: Wait = (done) => {
    const onTimeout = (): void => {
      hasArrived = true;
      done();
    };
    player.playUntil({ matches: () => false, deadlineUs: () => untilUs, onTimeout });
    return delay(deps, MAX_PLAYBACK_MS)(done);
  };
  try {
    player.setRate(rateUs);
    while ((yield playback) && !hasArrived);
    if (!hasArrived) yield* cut(deps, endOfInstant(untilUs));
  } finally {
    // A pause would also stop the seek of the act that has ended the trip.
    if (!hasArrived && player.isWaiting() && player.state() !== 'seeking') player.pause();
    player.setRate(userRateUs);
  }
}
