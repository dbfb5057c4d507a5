import { isAtMinorStep } from '../../lessons/captions/stepper/library-step.ts';
import { settle } from '../director/legs.ts';
import { type Legs, type TripEnd, travelerOf } from '../director/traveler.ts';
import type { Jump, RunPlayer } from '../run/run-player.ts';
import type { Follower } from './create-follower.ts';

export function isAtMinor(follower: Follower | null): boolean {
  const moment = follower?.moment();
  return !!moment && isAtMinorStep(moment);
}

/** Carries one press through the minor steps that follow it, as one trip. Each keeps its own animation. */
export class PlayThrough {
  readonly #player: RunPlayer;
  readonly #onChange: () => void;
  /** Null unless a press led here, so a link to a minor step stays at it. */
  #follower: Follower | null = null;
  #stoppedAfter: Jump | null = null;
  cancel = (): void => {};

  constructor(player: RunPlayer, onChange: () => void) {
    this.#player = player;
    this.#onChange = onChange;
  }

  /** True where the player has stopped only in passing: at a minor step, or under a dialog. */
  isUnderWay = (): boolean =>
    !!this.#follower && (!travelerOf(this.#player).isUnderWay() || isAtMinor(this.#follower));

  /** True if the user has paused on the way to a step, and has not moved since. */
  isPaused = (): boolean => this.#stoppedAfter === this.#player.lastJump();

  /** Sets off for the next major step. Unless `takesStep` is true, it stays at one. */
  start(follower: Follower, takesStep: boolean): void {
    const onEnd = (end: TripEnd): void => {
      this.#stoppedAfter = end === 'stopped' ? this.#player.lastJump() : null;
      this.#follower = null;
      this.#onChange();
    };
    this.cancel = travelerOf(this.#player).go(this.#legs(follower, takesStep), { onEnd });
  }

  *#legs(follower: Follower, takesStep: boolean): Legs {
    const player = this.#player;
    this.#follower = follower;
    yield* takesStep ? follower.forward() : settle({ player });
    for (let from = -1; player.count() !== from && isAtMinor(follower);) {
      from = player.count();
      this.#onChange();
      yield* follower.forward();
    }
  }
}
