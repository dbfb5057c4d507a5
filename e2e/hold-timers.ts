import type { Page } from '@playwright/test';

/**
 * Runs in the page. Timers of 500 ms or more that start from now on do not fire before the window gets an event of
 * type `until`. A busy machine can put seconds between two commands of a test; this keeps the page from noticing.
 * Playwright's clock would stop animation frames too, and is not available in Firefox and WebKit.
 */
export function holdTimers(until: string): void {
  const original = window.setTimeout;
  let isHeld = true;
  const setHeldTimeout = (callback: () => void, ms = 0): number => {
    if (ms < 500) return original(callback, ms);
    // An interval retries under one ID, which the page can still pass to clearTimeout.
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
