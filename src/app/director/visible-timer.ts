import type { FrameScheduler } from '../clock/frame-scheduler.ts';

/** Like `frames.after`, but a hidden page stops the timer, and it starts over on the reader's return. */
export function afterVisible(frames: FrameScheduler, ms: number, callback: () => void): () => void {
  let cancelTimer = (): void => {};
  const restart = (): void => {
    cancelTimer();
    if (!frames.isVisible()) return;
    cancelTimer = frames.after(ms, () => {
      unsubscribe();
      callback();
    });
  };
  const unsubscribe = frames.onVisibilityChange(restart);
  restart();
  return () => {
    cancelTimer();
    unsubscribe();
  };
}
