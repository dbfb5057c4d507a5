import type { Page } from '@playwright/test';

/**
 * Runs in the page. Timers of 500 ms or more that start after this call are delayed until the
 * window receives an event of type `until`. This keeps them from firing between two test commands,
 * which can be seconds apart on a busy machine.
 *
 * Playwright's fake clock is not used because it also stops animation frames, and is not available
 * in the Firefox and WebKit tests.
 */
export function holdTimers(until: string): void {
  const original = window.setTimeout;
  let isHeld = true;
  const setHeldTimeout = (callback: () => void, ms = 0): number => {
    if (ms < 500) return original(callback, ms);
    // Use an interval so that the timer keeps one ID while it is held. The page can then still
    // cancel it with `clearTimeout`.
    const id = window.setInterval(() => {
      if (isHeld) return;
      clearInterval(id);
      callback();
    }, ms);
    return id;
  };
  Object.assign(window, { setTimeout: setHeldTimeout });
  const release = (): void => {
    isHeld = false;
    window.setTimeout = original;
  };
  addEventListener(until, release, { capture: true, once: true });
}

/** Runs `steps` with long timers held, so that a message that is shown only briefly cannot be missed. */
export async function withTimersHeld(page: Page, steps: () => Promise<void>): Promise<void> {
  const event = 'release-timers';
  await page.evaluate(holdTimers, event);
  await steps();
  await page.evaluate((type) => dispatchEvent(new Event(type)), event);
}
