/**
 * Provides wall-clock time, animation frames, timers, and page visibility. Tests use a fake that
 * they advance manually.
 */
export interface FrameScheduler {
  /** Returns the wall-clock time in milliseconds, from an arbitrary origin. */
  now(): number;
  /** Schedules the callback to run once before the next paint. Returns an ID for `cancel`. */
  request(callback: (nowMs: number) => void): number;
  cancel(request: number): void;
  /** Runs the callback once after `ms` milliseconds. Returns a function that cancels the timer. */
  after(ms: number, callback: () => void): () => void;
  isVisible(): boolean;
  /** Subscribes to changes in page visibility. Returns a function that unsubscribes. */
  onVisibilityChange(listener: () => void): () => void;
}
