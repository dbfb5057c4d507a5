/**
 * Moves the player to a driver's next stop. A trip is a generator of seeks, animations and delays,
 * called legs (`legs.ts`). A dialog suspends it, Pause cancels it, `arrive` fast-forwards it, and any other
 * move of the player replaces it.
 */

import { memoize } from '../../base/memoize.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import type { Jump, PauseRequest, RunPlayer } from '../run/run-player.ts';

/** Calls `done` later, unless the returned function is called first. */
export type Wait = (done: () => void) => () => void;

/** Each `yield` returns true if its wait was interrupted: the trip was held, or is now fast-forwarded. */
export type Legs = Generator<Wait, void, boolean>;

export type TripEnd = 'arrived' | 'stopped' | 'replaced';

interface TripOptions {
  /** True if a pause only holds the trip, until `proceed` is called. */
  readonly survivesPause?: boolean;
  /** True if playback that waits for an event goes on after an act. */
  readonly survivesActs?: boolean;
  /** True if the remaining legs must be cuts, which nothing holds. */
  isFastForward?: boolean;
  /** Called after each leg's start, before the player's subscribers are notified. */
  onLeg?(isUnderWay: boolean): void;
  onEnd?(end: TripEnd): void;
}

interface Trip extends TripOptions {
  readonly legs: Legs;
  heldBy: 'pause' | 'suspend' | null;
  wasInterrupted: boolean;
  /** Null if the wait is over, and only a hold keeps the next leg from starting. */
  cancelWait: (() => void) | null;
}

export class Traveler {
  readonly #player: RunPlayer;
  readonly #changes = new Emitter();
  readonly subscribe = this.#changes.subscribe;
  readonly #pauses = new Emitter<PauseRequest>();
  /** Reports the user's pauses, without those by which the traveler holds an animation. */
  readonly subscribeToPauses = this.#pauses.subscribe;
  #trip: Trip | null = null;
  #ownJump: Jump | null = null;
  /** True while the traveler itself moves or pauses the player. */
  #isSteering = false;

  constructor(player: RunPlayer) {
    this.#player = player;
    player.subscribeToPauses((request) => {
      if (this.#isSteering) return;
      this.#obey(request);
      this.#pauses.emit(request);
    });
    player.subscribe(() => {
      if (this.#trip?.survivesActs && player.isWaiting()) this.#ownJump = player.lastJump();
      const isFreePlay = player.isPlaying() && !player.isWaiting();
      if (this.#trip && !this.#isSteering && (player.lastJump() !== this.#ownJump || isFreePlay))
        this.#end('replaced');
    });
  }

  /** True if a trip moves time, although the player is paused between its legs. */
  isUnderWay = (): boolean => this.#trip?.heldBy === null;

  /** True if the remaining legs must be cuts. */
  isFastForward = (): boolean => !!this.#trip?.isFastForward;

  /** Replaces any trip. Returns a function that ends this one, and leaves the player where it is. */
  go(legs: Legs, options: TripOptions = {}): () => void {
    const trip: Trip = {
      ...options,
      legs,
      heldBy: null,
      wasInterrupted: false,
      cancelWait: null,
    };
    this.#player.batch(() => {
      this.#end('replaced');
      this.#trip = trip;
      this.#advance(trip);
    });
    this.#changes.emit();
    return () => this.#trip === trip && this.#end('replaced');
  }

  hold(by: 'pause' | 'suspend' = 'pause'): void {
    const trip = this.#trip;
    if (!trip || trip.isFastForward || trip.heldBy === 'pause' || trip.heldBy === by) return;
    trip.heldBy = by;
    trip.wasInterrupted = true;
    if (this.#player.state() === 'stepping') this.#steer(() => this.#player.pause());
    this.#changes.emit();
  }

  proceed(): void {
    const trip = this.#trip;
    if (!trip?.heldBy) return;
    trip.heldBy = null;
    if (!trip.cancelWait) this.#advance(trip);
    this.#changes.emit();
  }

  arrive(): boolean {
    const [player, trip] = [this.#player, this.#trip];
    // Within a batch, a move that replaces the trip has not been reported yet.
    if (trip && !this.#isSteering && player.lastJump() === this.#ownJump) {
      trip.cancelWait?.();
      trip.heldBy = trip.cancelWait = null;
      trip.isFastForward = trip.wasInterrupted = true;
      this.#advance(trip);
      this.#changes.emit();
    } else if (player.state() === 'stepping') player.finishStep();
    else return false;
    return true;
  }

  #obey(request: PauseRequest): void {
    const trip = this.#trip;
    // The step of an arrow key is no trip, so it cannot be held.
    if (!trip) return void (request === 'suspend' && this.arrive());
    if (request === 'suspend') this.hold('suspend');
    else if (request === 'resume') {
      if (trip.heldBy === 'suspend') this.proceed();
    } else if (trip.survivesPause && !trip.isFastForward && this.#player.state() !== 'seeking')
      this.hold();
    // A pause also stops a long seek short, which leaves the stop out of reach.
    else this.#end('stopped');
  }

  /** Batches the work, so that subscribers get the new position and the trip's state in one notification. */
  #steer(work: () => void): void {
    this.#player.batch(() => {
      const wasSteering = this.#isSteering;
      this.#isSteering = true;
      try {
        work();
      } finally {
        this.#isSteering = wasSteering;
      }
    });
  }

  #advance(trip: Trip): void {
    this.#steer(() => {
      const { value: wait } = trip.legs.next(trip.wasInterrupted);
      trip.wasInterrupted = false;
      this.#ownJump = this.#player.lastJump();
      trip.onLeg?.(!!wait);
      if (!wait) return this.#end('arrived');
      const cancel = wait(() => {
        if (this.#trip !== trip || trip.cancelWait !== cancel) return;
        cancel();
        trip.cancelWait = null;
        if (this.#player.lastJump() !== this.#ownJump) this.#end('replaced');
        else if (!trip.heldBy) this.#advance(trip);
      });
      trip.cancelWait = cancel;
    });
  }

  #end(end: TripEnd): void {
    const trip = this.#trip;
    if (!trip) return;
    this.#trip = null;
    trip.cancelWait?.();
    // A leg restores what it has changed in a `finally` block.
    trip.legs.return();
    trip.onEnd?.(end);
    this.#changes.emit();
  }
}

export const travelerOf = memoize((player: RunPlayer) => new Traveler(player));

/** Resolves to true at the stop, or to false if the user has paused or taken over. */
export const travel = (player: RunPlayer, legs: Legs, isFastForward = false): Promise<boolean> =>
  new Promise((resolve) => {
    travelerOf(player).go(legs, { isFastForward, onEnd: (end) => resolve(end === 'arrived') });
  });

/** True if time moves on by itself, so that the play button must offer Pause. */
export const isTimeRunning = (player: RunPlayer): boolean =>
  player.isPlaying() || travelerOf(player).isUnderWay();

/** Cuts to the stop of the trip or the step under way, even if it is held. Returns false if there is none. */
export const arrive = (player: RunPlayer): boolean => travelerOf(player).arrive();
