import { isAtMinorStep } from '../../lessons/captions/stepper/library-step.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { Follower } from './create-follower.ts';

/** Carries one press through the minor steps that follow it. Each keeps its own animation. */
export class PlayThrough {
  readonly #player: RunPlayer;
  readonly #follower: () => Follower | null;
  readonly #onMinorStep: () => void;
  /** False unless a press led here, so a link to a minor step stays at it. */
  #isRequested = false;

  constructor(player: RunPlayer, follower: () => Follower | null, onMinorStep: () => void) {
    this.#player = player;
    this.#follower = follower;
    this.#onMinorStep = onMinorStep;
  }

  isAtMinorStep(): boolean {
    const moment = this.#follower()?.moment();
    return !!moment && isAtMinorStep(moment);
  }

  isUnderWay = (): boolean => this.#isRequested && this.isAtMinorStep();

  /** Call this when the player changes. True if an animation has ended, and `run` must go on. */
  isDue(): boolean {
    if (this.#player.state() === 'stepping') return false;
    this.#isRequested = this.isUnderWay();
    return this.#isRequested;
  }

  cancel(): void {
    this.#isRequested = false;
  }

  /** Resolves at the next major step, or as soon as an animation has started. */
  async run(animates = true): Promise<void> {
    const player = this.#player;
    this.#isRequested = true;
    let from = -1;
    while (await player.settled()) {
      if (player.state() === 'stepping') {
        if (animates) return;
        player.finishStep();
      }
      if (player.count() === from || !this.isUnderWay()) break;
      from = player.count();
      this.#onMinorStep();
      await this.#follower()?.forward();
    }
    this.cancel();
  }
}
