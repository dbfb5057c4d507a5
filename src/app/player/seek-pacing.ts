import type { FrameScheduler } from '../clock/frame-scheduler.ts';

/** A picture of a seek's progress may take this share of the time, so a slower device paints fewer. */
const PICTURE_TIME_SHARE = 0.05;
/** Much of a picture's cost comes later, in a frame. Pictures therefore get rarer as a seek goes on. */
const INTERVAL_PER_ELAPSED = 0.5;
const MIN_PICTURE_INTERVAL_MS = 250;
const MAX_PICTURE_INTERVAL_MS = 3_000;
/** A page that has just loaded has painted already, and its first pictures are its slowest. */
const AFTER_HOLD_INTERVAL_MS = 1_500;

/** A seek is not held within these first events, so that a link to an early moment never waits. */
const UNHELD_EVENTS = 512;
/** A download that hangs must not keep a link from opening. */
export const MAX_HOLD_MS = 3_000;

/** Decides when a long seek shows where it is, and when it waits for code that is loading. */
export class SeekPacing {
  readonly #frames: FrameScheduler;
  readonly #holds = new Set<unknown>();
  #intervalMs = MIN_PICTURE_INTERVAL_MS;
  #shownMs = 0;
  #startedMs = 0;

  constructor(frames: FrameScheduler) {
    this.#frames = frames;
  }

  onSeekStart(): void {
    this.#startedMs = this.#frames.now();
    this.#shownMs = this.#startedMs;
  }

  /** Calls `show` if the seek has ended or a picture is due, and adapts the interval to its cost. */
  showIfDue(hasEnded: boolean, show: () => void): void {
    const startMs = this.#frames.now();
    const isDue = this.#holds.size === 0 && startMs - this.#shownMs >= this.#intervalMs;
    if (!hasEnded && !isDue) return;
    show();
    this.#shownMs = this.#frames.now();
    const restMs = Math.max(
      (this.#shownMs - startMs) / PICTURE_TIME_SHARE,
      hasEnded ? 0 : (startMs - this.#startedMs) * INTERVAL_PER_ELAPSED,
    );
    this.#intervalMs = Math.min(MAX_PICTURE_INTERVAL_MS, Math.max(MIN_PICTURE_INTERVAL_MS, restMs));
  }

  isHeldAt(count: number): boolean {
    return this.#holds.size > 0 && count >= UNHELD_EVENTS;
  }

  /** The caller reports a failure of `loading`. */
  holdUntil(loading: Promise<unknown>, onRelease: () => void): void {
    const release = (): void => {
      cancelTimeout();
      if (!this.#holds.delete(loading)) return;
      this.#intervalMs = AFTER_HOLD_INTERVAL_MS;
      this.onSeekStart();
      onRelease();
    };
    const cancelTimeout = this.#frames.after(MAX_HOLD_MS, release);
    this.#holds.add(loading);
    loading.then(release, release);
  }
}
