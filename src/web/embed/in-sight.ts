import type { FrameScheduler } from '../../app/clock/frames.ts';

/** Frames that stop where the page around this one is scrolled elsewhere, as they do in a hidden tab. */
export function pauseWhenOffscreen(frames: FrameScheduler): FrameScheduler {
  const listeners = new Set<() => void>();
  let seen = false;
  const watch = new IntersectionObserver((entries) => {
    const now = entries.at(-1)?.isIntersecting ?? false;
    if (now === seen) return;
    seen = now;
    for (const listener of listeners) listener();
  });
  watch.observe(document.documentElement);
  return {
    now: () => frames.now(),
    request: (callback) => frames.request(callback),
    cancel: (request) => frames.cancel(request),
    after: (ms, callback) => frames.after(ms, callback),
    isVisible: () => seen && frames.isVisible(),
    onVisibilityChange: (listener) => {
      listeners.add(listener);
      const leave = frames.onVisibilityChange(listener);
      return () => {
        listeners.delete(listener);
        leave();
      };
    },
  };
}

/** Calls back once the middle of this page is in sight. */
export function onceVisible(container: HTMLElement, then: () => void): void {
  const middle = document.createElement('i');
  middle.style.cssText = 'position:absolute;inset:50%;inline-size:1px;block-size:1px';
  container.append(middle);
  new IntersectionObserver((entries, watch) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    watch.disconnect();
    middle.remove();
    then();
  }).observe(middle);
}
