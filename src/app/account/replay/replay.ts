import { endOfInstant, type Micros, type Position } from '../../../sim/engine/time.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { Jump, PauseRequest } from '../../run/run-player.ts';
import { findEffect } from './find-effect.ts';
import type { Stop } from './stops.ts';
import { afterVisible } from './visible-timer.ts';

/** The moment before the first action is shown for this long. */
const START_MS = 1_200;
/** An action stands alone for this long before its effect plays. */
const ACTION_MS = 700;
/** The approach to a stop is animated. It is about as long as a write. */
const APPROACH_US = 1_500;
const APPROACH_MS = 1_600;
/** A longer wait becomes a time-lapse. It moves in jumps, so that its values can be read. */
const MIN_LAPSE_US = 80_000;
const LAPSE_JUMPS = 3;
const JUMP_MS = 500;

/** Each yielded promise must settle before the move goes on. */
type Move = Generator<Promise<unknown>, void>;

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
  /** Continues a move that a pause has halted. */
  #wake = (): void => {};
  #cancelReading = (): void => {};
  #move: Move | null = null;
  #ownJump: Jump;

  constructor(handle: PlayerHandle, stops: readonly Stop[], end: Position, hooks: ReplayHooks) {
    this.#handle = handle;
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
  #isHalted = (): boolean => this.#mode === 'paused' || this.#mode === 'suspended';

  /** True at a start that plays on at once, which leaves time to read only a few words. */
  isPassingStart = (): boolean =>
    this.index === 0 && this.isPlaying() && !this.#handle.reducedMotion();

  cancel(): void {
    this.#move = null;
    this.#cancelReading();
    this.#wake();
  }

  /** Resolves at the first stop, and plays on from there. */
  start = (): Promise<void> => this.#goTo(0);

  /** At a stop, Play goes on at once, because the reader has had the pause to read it. */
  toggle(): void {
    if (this.isPlaying()) this.pause();
    else this.#play(() => void this.#advance());
  }

  #play(atStop: () => void): void {
    this.#mode = 'playing';
    this.#hooks.onChange();
    if (this.#move) this.#wake();
    else atStop();
  }

  pause(mode: 'paused' | 'suspended' = 'paused'): void {
    const { player } = this.#handle;
    const wasHalted = this.#isHalted();
    this.#mode = mode;
    if (wasHalted) return;
    this.#cancelReading();
    if (player.state() === 'stepping') player.pause();
    // The player has reported that pause back as the user's own.
    this.#mode = mode;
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
    this.#mode = 'stepped';
    if (direction === -1) return this.#goTo(Math.max(0, this.index - 1));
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

  /** Replaces any move under way. Resolves on arrival. */
  async #goTo(index: number, animates = false): Promise<void> {
    const { player } = this.#handle;
    const stop = this.stops[index];
    if (!stop) return;
    const move = this.#moveTo(stop, this.stops[index + 1] ?? this.end, animates);
    this.cancel();
    this.#move = move;
    this.index = index;
    while (this.#move === move) {
      let pending: unknown;
      // The page must see the player's new position and the replay's state together.
      player.batch(() => {
        pending = move.next().value;
        this.#ownJump = player.lastJump();
        this.isMoving = animates && !!pending;
      });
      this.#hooks.onChange();
      if (pending) await this.#settle(move, pending);
      else if (this.#move === move) this.#arrive();
    }
  }

  async #settle(move: Move, pending: unknown): Promise<void> {
    const { player } = this.#handle;
    const result = await pending;
    if (this.#move !== move) return;
    // A long seek that the user has stopped gives up control, as the stop is out of reach.
    if (result === false) player.seek(player.position());
    else if (this.isMoving && this.#isHalted())
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
  }

  #arrive(): void {
    this.#move = null;
    if (this.isPlaying()) this.#read();
  }

  *#moveTo(stop: Stop, next: Stop | Position, animates: boolean): Move {
    const { kind, at } = stop;
    if (kind !== 'action') {
      // Nothing happens in the last moments before a phase's stop.
      if (animates) yield* this.#approach(at.timeUs - (kind === 'phase' ? 0 : APPROACH_US), at);
      return yield* this.#seek(at);
    }
    yield* this.#seek(at);
    const effect = findEffect(this.#handle.player.fork(null), stop, next);
    if (!effect) return;
    const to = endOfInstant(effect.toUs);
    if (animates) {
      yield this.#delay(ACTION_MS);
      yield* this.#approach(effect.fromUs, to);
    }
    yield* this.#seek(to);
  }

  /** Skips to `fromUs`, and animates the rest. */
  *#approach(fromUs: Micros, to: Position): Move {
    const { player } = this.#handle;
    const waitUs = fromUs - player.position().timeUs;
    for (let left = waitUs < MIN_LAPSE_US ? 0 : LAPSE_JUMPS; left > 0; left--) {
      yield* this.#seek(endOfInstant(Math.round(fromUs - (waitUs * left) / (LAPSE_JUMPS + 1))));
      yield this.#delay(JUMP_MS);
    }
    if (waitUs > 0) yield* this.#seek(endOfInstant(fromUs));
    const spanUs = to.timeUs - player.position().timeUs;
    // After a pause, the rest of the way takes the rest of the time.
    for (let isDue = true; isDue && player.position().timeUs < to.timeUs;) {
      player.stepTo(to, (APPROACH_MS * (to.timeUs - player.position().timeUs)) / spanUs);
      yield new Promise((resolve) => {
        const unsubscribe = player.subscribe(() => {
          isDue = this.#isHalted();
          if (player.state() !== 'stepping') resolve(unsubscribe());
        });
      });
    }
  }

  *#seek(to: Position): Move {
    const { player } = this.#handle;
    player.seek(to);
    if (player.state() === 'seeking') yield player.settled();
  }

  #delay = (ms: number) =>
    new Promise<void>((resolve) => afterVisible(this.#handle.frames, ms, resolve));
}
