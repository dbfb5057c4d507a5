import { type AppServices, createApp } from '../../../app/app.ts';
import type { FrameScheduler } from '../../../app/clock/frame-scheduler.ts';
import { nextTask } from '../../../app/clock/next-task.ts';

const ignore = (): void => {};

/** Creates an app that has no effect on the page, its address or its storage. */
const createOffscreenApp = (link: string, frames: FrameScheduler): AppServices =>
  createApp({
    frames,
    addressBar: {
      href: () => link,
      base: () => '',
      shareBase: () => '',
      state: () => ({}),
      isReloaded: () => false,
      readSession: () => null,
      copyToClipboard: async () => false,
      write: ignore,
      writeSession: ignore,
      onNavigate: ignore,
      onUnload: ignore,
    },
    storage: () => null,
    reducedMotion: () => false,
    focus: { focusRegion: ignore, focusFilter: ignore, focusedEntity: () => null },
    page: { print: ignore, reload: ignore },
    target: {},
    version: '',
  });

/**
 * Opens a link in a second app. That app gets no frames, and its timers run only during `settle`,
 * so it never plays and needs no cleanup.
 */
export async function openOffscreen(link: string, signal: AbortSignal) {
  const timers = new Set<{ run(): void }>();
  const app = createOffscreenApp(link, {
    now: () => performance.now(),
    request: () => 0,
    cancel: ignore,
    after(_ms, run) {
      const timer = { run };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
    isVisible: () => true,
    onVisibilityChange: () => ignore,
  });
  /** Finishes the app's seeks and background work in time slices. Rejects if `signal` aborts. */
  const settle = async (): Promise<void> => {
    await nextTask();
    for (const timer of timers) {
      signal.throwIfAborted();
      timers.delete(timer);
      timer.run();
      await nextTask();
    }
    app.player.pause();
  };
  app.links.suspendUrlUpdates();
  await app.start();
  await settle();
  return { app, settle };
}
