import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { STILL_FRAME_MS } from './playback.ts';

/** What comes next: a picture that moves, one that stands for a while, or a part of a long way that nobody sees. */
export type TickKind = 'frame' | 'still' | 'slice';

interface TickHandlers {
  /** `wallMs`: since the frame before, if there was one. */
  frame(nowMs: number, wallMs: number): void;
  still(): void;
  slice(): void;
}

/** Asks the browser for one turn at a time, and for none while nothing moves. */
export class FrameLoop {
  readonly #frames: FrameScheduler;
  readonly #handlers: TickHandlers;
  /** Cancels what was asked for; null when nothing is. */
  #cancel: (() => void) | null = null;
  #lastFrameMs: number | null = null;

  constructor(frames: FrameScheduler, handlers: TickHandlers) {
    this.#frames = frames;
    this.#handlers = handlers;
  }

  schedule(kind: TickKind | null): void {
    if (kind) {
      this.#cancel ??= this.#request(kind);
      return;
    }
    this.cancelPending();
    this.#lastFrameMs = null;
  }

  /** Whatever was asked for is not what is wanted now. */
  cancelPending(): void {
    this.#cancel?.();
    this.#cancel = null;
  }

  #request(kind: TickKind): () => void {
    if (kind === 'frame') {
      const request = this.#frames.request((nowMs) => this.#onFrame(nowMs));
      return () => this.#frames.cancel(request);
    }
    return this.#frames.after(kind === 'slice' ? 0 : STILL_FRAME_MS, () => {
      this.#cancel = null;
      this.#handlers[kind]();
    });
  }

  #onFrame(nowMs: number): void {
    const wallMs = this.#lastFrameMs === null ? 0 : nowMs - this.#lastFrameMs;
    this.#cancel = null;
    this.#lastFrameMs = nowMs;
    this.#handlers.frame(nowMs, wallMs);
  }
}
