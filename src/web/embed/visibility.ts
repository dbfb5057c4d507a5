import type { FrameScheduler } from '../../app/clock/frame-scheduler.ts';
import { Emitter } from '../../sim/engine/emitter.ts';

/** Calls `listener` with the initial state, and whenever the embed enters or leaves the viewport. */
export function onVisibilityChange(listener: (isVisible: boolean) => void): void {
  new IntersectionObserver((entries) => listener(entries.at(-1)?.isIntersecting ?? false)).observe(
    document.documentElement,
  );
}

/**
 * Wraps a frame scheduler so that an embed that is scrolled out of view is treated like a hidden
 * tab and stops rendering.
 */
export function pauseWhenOffscreen(frames: FrameScheduler): FrameScheduler {
  const changes = new Emitter();
  let isVisible = false;
  onVisibilityChange((isIntersecting) => {
    if (isIntersecting === isVisible) return;
    isVisible = isIntersecting;
    changes.emit();
  });
  return {
    now: () => frames.now(),
    request: (callback) => frames.request(callback),
    cancel: (request) => frames.cancel(request),
    after: (ms, callback) => frames.after(ms, callback),
    isVisible: () => isVisible && frames.isVisible(),
    onVisibilityChange: (listener) => {
      const stopListening = changes.subscribe(listener);
      const unsubscribe = frames.onVisibilityChange(listener);
      return () => {
        stopListening();
        unsubscribe();
      };
    },
  };
}
