import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
} from '../../../sim/engine/time.ts';
import { afterVisible, animate, cut, delay, timeLapse } from '../../director/legs.ts';
import { type Legs, type Traveler, travelerOf } from '../../director/traveler.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { Jump, PauseRequest } from '../../run/run-player.ts';
import { findEffect } from './find-effect.ts';
import type { Stop } from './stops.ts';

/** The moment before the first action is shown for this long. */
const START_MS = 1_200;
/** An action stands alone for this long before its effect plays. */
const ACTION_MS = 700;
/** The approach to a stop is animated. It is about as long as a write. */
const APPROACH_US = 1_500;
const APPROACH_MS = 1_600;
/** A longer wait becomes a time-lapse. */
const MIN_LAPSE_US = 80_000;
const LAPSE_JUMPS = 4;
const JUMP_MS = 500;

interface ReplayHooks {
  onChange(): void;
  /** Returns how long the stop on screen needs to be read. */
  stopMs(): number;
  /** Called when playback or a step goes beyond the last stop. */
  onEnd(): void;
}

/** Moves the player from stop to stop, by itself or by steps. It never changes the run. */
export class Replay {
  readonly stops: readonly Stop[];
  readonly end: Position;
  /** The stop that is shown or being approached. */
  index = 0;
  /** True while an animation leads to the stop. */
  isMoving = false;
  readonly #handle: PlayerHandle;
  readonly #hooks: ReplayHooks;
  /** `stepped` completes the move to one stop, while the two other pauses halt it. */
  #mode: 'playing' | 'stepped' | 'paused' | 'suspended' = 'playing';
  readonly #traveler: Traveler;
  #cancelReading = (): void => {};
  /** Null at a stop. */
  #cancelTrip: (() => void) | null = null;
  #ownJump: Jump;

  constructor(handle: PlayerHandle, stops: readonly Stop[], end: Position, hooks: ReplayHooks) {
    this.#handle = handle;
    this.#traveler = travelerOf(handle.player);
    this.stops = stops;
    this.end = end;
    this.#hooks = hooks;
    this.#ownJump = handle.player.lastJump();
  }

  /** False once anything else has moved the player or changed its run. */
  hasControl(): boolean {
    const { player } = this.#handle;
    return player.lastJump() === this.#ownJump && !player.isPlaying();
  }

  isPlaying = (): boolean => this.#mode === 'playing';

  /** True at a start that plays on at once, which leaves time to read only a few words. */
  isPassingStart = (): boolean =>
    this.index === 0 && this.isPlaying() && !this.#handle.reducedMotion();

  cancel(): void {
    this.#cancelReading();
    this.#cancelTrip?.();
  }

  /** Resolves at the first stop, and plays on from there. */
  start = (): Promise<void> => this.#goTo(0);

  /** Stays at the last stop that the player has reached. */
  restHere(): Promise<void> {
    const { player } = this.#handle;
    const instant = endOfInstant(player.position().timeUs);
    const here = player.inspect((world) => world.hasEventBy(instant)) ? player.position() : instant;
    const index = this.stops.findLastIndex(({ at }) => comparePositions(at, here) <= 0);
    return this.#rest(Math.max(0, index));
  }

  #rest(index: number): Promise<void> {
    this.#mode = 'stepped';
    return this.#goTo(index);
  }

  /** At a stop, Play goes on at once, because the reader has had the pause to read it. */
  toggle(): void {
    if (this.isPlaying()) this.pause();
    else this.#play(() => void this.#advance());
  }

  #play(atStop: () => void): void {
    this.#mode = 'playing';
    this.#hooks.onChange();
    if (this.#cancelTrip) this.#traveler.proceed();
    else atStop();
  }

  pause(mode: 'paused' | 'suspended' = 'paused'): void {
    this.#mode = mode;
    this.#cancelReading();
    this.#traveler.hold(mode === 'paused' ? 'pause' : 'suspend');
    this.#hooks.onChange();
  }

  /** Whatever pauses free playback, such as a dialog or a definition, also pauses the replay. */
  obey(request: PauseRequest): void {
    if (request === 'pause') this.pause();
    else if (request === 'suspend' && this.isPlaying()) this.pause('suspended');
    else if (request === 'resume' && this.#mode === 'suspended') this.#play(() => this.#read());
  }

  /** Ends playback, and resolves at the adjacent stop. On the way to a stop, forward arrives at it. */
  step(direction: 1 | -1): Promise<void> {
    if (direction === -1) return this.#rest(Math.max(0, this.index - 1));
    this.#mode = 'stepped';
    return this.isMoving ? this.#goTo(this.index) : this.#advance();
  }

  async #advance(): Promise<void> {
    if (this.index === this.stops.length - 1) this.#hooks.onEnd();
    else await this.#goTo(this.index + 1, !this.#handle.reducedMotion());
  }

  #read(): void {
    const ms = this.isPassingStart() ? START_MS : this.#hooks.stopMs();
    this.#cancelReading = afterVisible(this.#handle.frames, ms, () => void this.#advance());
  }

  /** Replaces any trip under way. Resolves when the new one has ended. */
  #goTo(index: number, animates = false): Promise<void> {
    const { player } = this.#handle;
    const stop = this.stops[index];
    if (!stop) return Promise.resolve();
    this.cancel();
    this.index = index;
    return new Promise((resolve) => {
      let hasEnded = false;
      const legs = this.#legsTo(stop, this.stops[index + 1] ?? this.end, animates);
      const cancel = this.#traveler.go(legs, {
        survivesPause: true,
        onLeg: (isUnderWay) => {
          this.#ownJump = player.lastJump();
          this.isMoving = animates && isUnderWay;
          this.#hooks.onChange();
        },
        onEnd: (end) => {
          hasEnded = true;
          this.#cancelTrip = null;
          if (end === 'arrived' && this.isPlaying()) this.#read();
          // The stop is out of reach, so the replay gives up control.
          if (end === 'stopped') this.#ownJump = {};
          resolve();
        },
      });
      if (!hasEnded) this.#cancelTrip = cancel;
    });
  }

  *#legsTo(stop: Stop, next: Stop | Position, animates: boolean): Legs {
    const [handle, { kind, at }] = [this.#handle, stop];
    if (kind !== 'action') {
      // Nothing happens in the last moments before a phase's stop.
      if (animates) yield* this.#approach(at.timeUs - (kind === 'phase' ? 0 : APPROACH_US), at);
      return yield* cut(handle, at);
    }
    yield* cut(handle, at);
    const effect = findEffect(handle.player.fork(null), stop, next);
    if (!effect) return;
    const to = endOfInstant(effect.toUs);
    if (animates) {
      yield delay(handle, ACTION_MS);
      yield* this.#approach(effect.fromUs, to);
    }
    yield* cut(handle, to);
  }

  /** Skips to `fromUs`, and animates the rest. */
  *#approach(fromUs: Micros, to: Position): Legs {
    const handle = this.#handle;
    const waitUs = fromUs - handle.player.position().timeUs;
    const strideUs = waitUs < MIN_LAPSE_US ? waitUs : Math.ceil(waitUs / LAPSE_JUMPS);
    yield* timeLapse(handle, { toUs: fromUs, strideUs, jumpMs: JUMP_MS });
    if (handle.player.position().timeUs < to.timeUs) yield* animate(handle, to, APPROACH_MS);
  }
}
