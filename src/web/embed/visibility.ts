import { browserFrameScheduler } from '../../app/browser/browser.ts';
import type { FrameScheduler } from '../../app/clock/frame-scheduler.ts';
import { Emitter } from '../../sim/engine/emitter.ts';

/** Calls `listener` with the initial state, and whenever the embed enters or leaves the viewport. */
export function onVisibilityChange(listener: (isVisible: boolean) => void): void {
  new IntersectionObserver((entries) => listener(entries.at(-1)?.isIntersecting ?? false)).observe(
    document.documentElement,
  );
}

/** Treats an embed that is scrolled out of view like a hidden tab, so that it stops rendering. */
export function createEmbedScheduler(): FrameScheduler {
  const changes = new Emitter();
  let isVisible = false;
  onVisibilityChange((isIntersecting) => {
    if (isIntersecting === isVisible) return;
    isVisible = isIntersecting;
    changes.emit();
  });
  return {
    ...browserFrameScheduler,
    isVisible: () => isVisible && browserFrameScheduler.isVisible(),
    onVisibilityChange: (listener) => {
      const stopListening = changes.subscribe(listener);
      const unsubscribe = browserFrameScheduler.onVisibilityChange(listener);
      return () => {
        stopListening();
        unsubscribe();
      };
    },
  };
}
