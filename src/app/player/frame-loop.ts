import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { STILL_FRAME_MS } from './playback.ts';

/**
 * The kind of tick to schedule: an animation frame, a still frame for reduced motion, or one slice
 * of a long task such as a seek.
 */
export type TickKind = 'frame' | 'still' | 'slice';

interface TickHandlers {
  /**
   * Handles an animation frame. `wallMs` is the time since the previous frame, or 0 for the first
   * frame.
   */
  frame(nowMs: number, wallMs: number): void;
  still(): void;
  slice(): void;
}

/**
 * Schedules the player's ticks. At most one animation frame or timer is pending at a time, and none
 * while the player is idle.
 */
export class FrameLoop {
  readonly #frames: FrameScheduler;
  readonly #handlers: TickHandlers;
  /** Cancels the pending tick. Null if no tick is pending. */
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
