import type { FrameScheduler } from './frame-scheduler.ts';

/** The number of frame durations to keep: ten seconds at 60 frames per second. */
const MAX_SAMPLES = 600;

export interface FrameReport {
  readonly frames: number;
  /** The median script time of recent frames, in milliseconds. */
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly requestedWhilePaused: number;
}

export class FrameStats {
  #frames = 0;
  #requestedWhilePaused = 0;
  readonly #durationsMs: number[] = [];

  recordFrame(ms: number): void {
    this.#durationsMs[this.#frames % MAX_SAMPLES] = ms;
    this.#frames++;
  }

  recordRequest(paused: boolean): void {
    if (paused) this.#requestedWhilePaused++;
  }

  report(): FrameReport {
    const sorted = this.#durationsMs.toSorted((a, b) => a - b);
    const quantile = (permille: number): number =>
      sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * permille) / 1_000))] ?? 0;
    return {
      frames: this.#frames,
      p50Ms: quantile(500),
      p95Ms: quantile(950),
      requestedWhilePaused: this.#requestedWhilePaused,
    };
  }
}

export function withFrameStats(
  frames: FrameScheduler,
  stats: FrameStats,
  isPaused: () => boolean,
): FrameScheduler {
  return {
    now: () => frames.now(),
    request: (callback) => {
      stats.recordRequest(isPaused());
      return frames.request((nowMs) => {
        const startMs = frames.now();
        callback(nowMs);
        stats.recordFrame(frames.now() - startMs);
      });
    },
    cancel: (request) => frames.cancel(request),
    after: (ms, callback) => frames.after(ms, callback),
    isVisible: () => frames.isVisible(),
    onVisibilityChange: (listener) => frames.onVisibilityChange(listener),
  };
}
