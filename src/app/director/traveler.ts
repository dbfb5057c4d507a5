/**
 * Moves the player to the next stop of a replay, a tour or Compare. A trip is a generator of seeks,
 * animations and delays, called legs (`legs.ts`). A dialog suspends it, Pause cancels it, and any other
 * move of the player replaces it.
 */
import { Emitter } from '../../sim/engine/emitter.ts';
import { memoize } from '../../sim/engine/memoize.ts';
import type { Jump, PauseRequest, RunPlayer } from '../run/run-player.ts';

/** Calls `done` later, unless the returned function is called first. */
export type Wait = (done: () => void) => () => void;

/** Each `yield` returns true if the trip was held during that wait. */
export type Legs = Generator<Wait, void, boolean>;

export type TripEnd = 'arrived' | 'stopped' | 'replaced';

interface TripOptions {
  /** True if a pause only holds the trip, until `proceed` is called. */
  readonly survivesPause?: boolean;
  /** Called after each leg's start, before the player's subscribers are notified. */
  onLeg?(isUnderWay: boolean): void;
  onEnd?(end: TripEnd): void;
}

interface Trip extends TripOptions {
  readonly legs: Legs;
  heldBy: 'pause' | 'suspend' | null;
  wasHeld: boolean;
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
      const isFreePlay = player.isPlaying() && !player.isWaiting();
      if (this.#trip && !this.#isSteering && (player.lastJump() !== this.#ownJump || isFreePlay))
        this.#end('replaced');
    });
  }

  /** True if a trip moves time, although the player is paused between its legs. */
  isUnderWay = (): boolean => this.#trip?.heldBy === null;

  /** Replaces any trip. Returns a function that ends this one, and leaves the player where it is. */
  go(legs: Legs, options: TripOptions = {}): () => void {
    const trip: Trip = { ...options, legs, heldBy: null, wasHeld: false, cancelWait: null };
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
    if (!trip || trip.heldBy === 'pause' || trip.heldBy === by) return;
    trip.heldBy = by;
    trip.wasHeld = true;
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

  #obey(request: PauseRequest): void {
    const trip = this.#trip;
    if (!trip) return;
    if (request === 'suspend') this.hold('suspend');
    else if (request === 'resume') {
      if (trip.heldBy === 'suspend') this.proceed();
    } else if (trip.survivesPause && this.#player.state() !== 'seeking') this.hold();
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
      const { value: wait } = trip.legs.next(trip.wasHeld);
      trip.wasHeld = false;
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
export const travel = (player: RunPlayer, legs: Legs): Promise<boolean> =>
  new Promise((resolve) => {
    travelerOf(player).go(legs, { onEnd: (end) => resolve(end === 'arrived') });
  });

/** True if time moves on by itself, so that the play button must offer Pause. */
export const isTimeRunning = (player: RunPlayer): boolean =>
  player.isPlaying() || travelerOf(player).isUnderWay();

/** Ends any animation under way at its stop, at once. */
export function arrive(player: RunPlayer): void {
  if (player.state() === 'stepping') player.finishStep();
}
