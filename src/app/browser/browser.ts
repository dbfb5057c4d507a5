import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { KeyValueStorage } from '../store/storage.ts';

/** Here and in `browser-url.ts` the store touches the browser: thin, and without decisions. */

export const browserFrameScheduler: FrameScheduler = {
  now: () => performance.now(),
  request: (callback) => requestAnimationFrame(callback),
  cancel: (request) => cancelAnimationFrame(request),
  after: (ms, callback) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
  isVisible: () => document.visibilityState === 'visible',
  onVisibilityChange: (listener) => {
    document.addEventListener('visibilitychange', listener);
    return () => document.removeEventListener('visibilitychange', listener);
  },
};

/** A fragment of ours, even if damaged, and if its "#" was escaped on the way: "#top" is somebody else's. */
export const APP_FRAGMENT_PATTERN =
  /(#|%23)(?=\W*(v\d|v$|(ch|q|t|play|simple)\W)|.*(%|\.[djz]\.)).*/is;

/** What the address asks for; empty where it asks for nothing. */
export const currentUrlFragment = (): string => APP_FRAGMENT_PATTERN.exec(location.href)?.[0] ?? '';

/** A run that plays may never leave the browser idle: then it is soon enough. */
const IDLE_TIMEOUT_MS = 3_000;

/** Calls back when the browser has nothing else to do; returns what takes that back. */
export function whenIdle(callback: () => void): () => void {
  if (!('requestIdleCallback' in window))
    return browserFrameScheduler.after(IDLE_TIMEOUT_MS, callback);
  const request = requestIdleCallback(callback, { timeout: IDLE_TIMEOUT_MS });
  return () => cancelIdleCallback(request);
}

/** Asking for the storage may throw: the caller is prepared for it. */
export const browserStorage = (): KeyValueStorage | null => localStorage;

const reducedMotionQuery = matchMedia('(prefers-reduced-motion: reduce)');
/** Asked for several times a frame, and each time the browser would look at its styles. */
let isReduced = reducedMotionQuery.matches;
reducedMotionQuery.addEventListener('change', ({ matches }) => {
  isReduced = matches;
});

export const prefersReducedMotion = (): boolean => isReduced;
