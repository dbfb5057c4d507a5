import type { Frames } from '../clock/frames.ts';
import { STILL_MS } from './playback.ts';

/** What comes next: a picture that moves, one that stands for a while, or a part of a long way that nobody sees. */
export type Turn = 'frame' | 'still' | 'slice';

interface Turns {
  /** `wallMs`: since the frame before, if there was one. */
  frame(nowMs: number, wallMs: number): void;
  still(): void;
  slice(): void;
}

/** Asks the browser for one turn at a time, and for none while nothing moves. */
export class FrameLoop {
  readonly #frames: Frames;
  readonly #turns: Turns;
  /** Cancels what was asked for; null when nothing is. */
  #cancel: (() => void) | null = null;
  #lastFrameMs: number | null = null;

  constructor(frames: Frames, turns: Turns) {
    this.#frames = frames;
    this.#turns = turns;
  }

  schedule(turn: Turn | null): void {
    if (turn) {
      this.#cancel ??= this.#request(turn);
      return;
    }
    this.forget();
    this.#lastFrameMs = null;
  }

  /** Whatever was asked for is not what is wanted now. */
  forget(): void {
    this.#cancel?.();
    this.#cancel = null;
  }

  #request(turn: Turn): () => void {
    if (turn === 'frame') {
      const request = this.#frames.request((nowMs) => this.#frame(nowMs));
      return () => this.#frames.cancel(request);
    }
    return this.#frames.after(turn === 'slice' ? 0 : STILL_MS, () => {
      this.#cancel = null;
      this.#turns[turn]();
    });
  }

  #frame(nowMs: number): void {
    const wallMs = this.#lastFrameMs === null ? 0 : nowMs - this.#lastFrameMs;
    this.#cancel = null;
    this.#lastFrameMs = nowMs;
    this.#turns.frame(nowMs, wallMs);
  }
}
