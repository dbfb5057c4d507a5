import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { inNextTask } from '../clock/next-task.ts';
import type { KeyValueStorage } from '../store/storage.ts';

/**
 * The browser's `FrameScheduler`. This file and `browser-url.ts` are thin wrappers around browser
 * APIs and contain no application logic.
 */

export const browserFrameScheduler: FrameScheduler = {
  now: () => performance.now(),
  request: (callback) => requestAnimationFrame(callback),
  cancel: (request) => cancelAnimationFrame(request),
  after: (ms, callback) => {
    if (ms === 0) return inNextTask(callback);
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
  isVisible: () => document.visibilityState === 'visible',
  onVisibilityChange: (listener) => {
    document.addEventListener('visibilitychange', listener);
    return () => document.removeEventListener('visibilitychange', listener);
  },
};

/** The longest wait for an idle callback. During playback, the browser may never become idle. */
const IDLE_TIMEOUT_MS = 3_000;

/** Runs the callback when the browser is idle. Returns a function that cancels it. */
export function whenIdle(callback: () => void): () => void {
  if (!('requestIdleCallback' in window))
    return browserFrameScheduler.after(IDLE_TIMEOUT_MS, callback);
  const request = requestIdleCallback(callback, { timeout: IDLE_TIMEOUT_MS });
  return () => cancelIdleCallback(request);
}

/** Returns `localStorage`. Accessing it can throw, and the caller must handle that. */
export const browserStorage = (): KeyValueStorage | null => localStorage;

const reducedMotionQuery = matchMedia('(prefers-reduced-motion: reduce)');
/**
 * Cached because it is read several times per frame, and reading the media query each time would
 * make the browser recompute styles.
 */
let isReduced = reducedMotionQuery.matches;
reducedMotionQuery.addEventListener('change', ({ matches }) => {
  isReduced = matches;
});

export const prefersReducedMotion = (): boolean => isReduced;

/** True if the page was loaded by a reload, Back or Forward, as opposed to a new visit. */
export const isReturnToPage = (): boolean =>
  (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]).some(
    ({ type }) => type === 'reload' || type === 'back_forward',
  );

/** Runs the callback when the browser is idle after the next frame. A hidden tab has no frames. */
export function whenIdleAfterPaint(callback: () => void): void {
  if (document.hidden) whenIdle(callback);
  else requestAnimationFrame(() => whenIdle(callback));
}
