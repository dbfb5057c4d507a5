import { endOfInstant, type Micros, type Position } from '../../../sim/engine/time.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { Jump } from '../../run/run-player.ts';
import { findEffect } from './find-effect.ts';
import type { Stop } from './stops.ts';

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

/** Moves the player from stop to stop. It never changes the run. */
export class Replay {
  readonly stops: readonly Stop[];
  readonly end: Position;
  /** The stop that is shown or being approached. */
  index = 0;
  /** True while an animation leads to the stop. */
  isMoving = false;
  readonly #handle: PlayerHandle;
  readonly #onChange: () => void;
  #move: Move | null = null;
  #ownJump: Jump;

  constructor(handle: PlayerHandle, stops: readonly Stop[], end: Position, onChange: () => void) {
    this.#handle = handle;
    this.stops = stops;
    this.end = end;
    this.#onChange = onChange;
    this.#ownJump = handle.player.lastJump();
  }

  /** False once anything else has moved the player or changed its run. */
  hasControl(): boolean {
    const { player } = this.#handle;
    return player.lastJump() === this.#ownJump && !player.isPlaying();
  }

  /** True at a start that plays on by itself, which leaves time to read only a few words. */
  isPassingStart = (): boolean => this.index === 0 && !this.#handle.reducedMotion();

  cancel(): void {
    this.#move = null;
  }

  /** Resolves at the start. With motion, it then plays to the first action, unless the user moves. */
  async start(): Promise<void> {
    const arrival = this.goTo(0);
    const move = this.#move;
    await arrival;
    if (!move || this.#handle.reducedMotion()) return;
    this.#handle.frames.after(START_MS, () => {
      if (this.#move === move) void this.goTo(1, true);
    });
  }

  /** Replaces any move under way. Resolves on arrival. */
  async goTo(index: number, animates = false): Promise<void> {
    const { player } = this.#handle;
    const stop = this.stops[index];
    if (!stop) return;
    const move = this.#moveTo(stop, this.stops[index + 1] ?? this.end, animates);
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
      this.#onChange();
      if (!pending) return;
      // A long seek that the user has stopped gives up control, as the stop is out of reach.
      if ((await pending) === false && this.#move === move) player.seek(player.position());
    }
  }

  *#moveTo(stop: Stop, next: Stop | Position, animates: boolean): Move {
    const { kind, at } = stop;
    if (kind !== 'action') {
      if (animates) yield* this.#approach(at.timeUs - APPROACH_US, at);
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
    if (to.timeUs <= player.position().timeUs) return;
    player.stepTo(to, APPROACH_MS);
    yield new Promise((resolve) => {
      const unsubscribe = player.subscribe(() => {
        if (player.state() !== 'stepping') resolve(unsubscribe());
      });
    });
  }

  *#seek(to: Position): Move {
    const { player } = this.#handle;
    player.seek(to);
    if (player.state() === 'seeking') yield player.settled();
  }

  #delay = (ms: number) => new Promise<void>((resolve) => this.#handle.frames.after(ms, resolve));
}
