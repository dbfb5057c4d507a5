import type { Frames } from '../clock/frames.ts';
import type { KeyValue } from '../store/storage.ts';

/** Here and in `browser-address.ts` the store touches the browser: thin, and without decisions. */

export const browserFrames: Frames = {
  now: () => performance.now(),
  request: (callback) => requestAnimationFrame(callback),
  cancel: (request) => cancelAnimationFrame(request),
  after: (ms, callback) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
  visible: () => document.visibilityState === 'visible',
  onVisibility: (listener) => {
    document.addEventListener('visibilitychange', listener);
    return () => document.removeEventListener('visibilitychange', listener);
  },
};

/** A fragment of ours, even if damaged, and if its "#" was escaped on the way: "#top" is somebody else's. */
export const OURS = /(#|%23)(?=\W*(v\d|v$|(ch|q|t|play|simple)\W)|.*(%|\.[djz]\.)).*/is;

/** What the address asks for; empty where it asks for nothing. */
export const fragmentNow = (): string => OURS.exec(location.href)?.[0] ?? '';

/** A run that plays may never leave the browser idle: then it is soon enough. */
const AT_LAST_MS = 3_000;

/** Calls back when the browser has nothing else to do; returns what takes that back. */
export function whenIdle(begin: () => void): () => void {
  if (!('requestIdleCallback' in window)) return browserFrames.after(AT_LAST_MS, begin);
  const request = requestIdleCallback(begin, { timeout: AT_LAST_MS });
  return () => cancelIdleCallback(request);
}

/** Asking for the storage may throw: the caller is prepared for it. */
export const browserStorage = (): KeyValue | null => localStorage;

const reduced = matchMedia('(prefers-reduced-motion: reduce)');
/** Asked for several times a frame, and each time the browser would look at its styles. */
let isReduced = reduced.matches;
reduced.addEventListener('change', ({ matches }) => {
  isReduced = matches;
});

export const prefersReducedMotion = (): boolean => isReduced;
