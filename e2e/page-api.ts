import type { Page } from '@playwright/test';
import type { ClusterView } from '../src/sim/aurora/view/view.ts';
import type { Position } from '../src/sim/engine/time.ts';

/** The cluster as `window.redoscope.state()` gives it. */
export type PageState = ClusterView & {
  readonly state: string;
  readonly position: Position;
  readonly edge: Position;
  readonly checker: { readonly rules: number; readonly upTo: Position; readonly broken: number };
};

/** Where a run stands, for comparing. */
export interface RunFingerprint {
  readonly hash: string;
  readonly position: Position;
}

/** Opens the page, with a fragment or without, and waits until scripts can ask it anything. */
export async function openPage(page: Page, fragment = ''): Promise<void> {
  await page.goto(`/${fragment}`);
  await page.evaluate(() => window.redoscope!.ready);
}

/** Holds files back that the page asks for, by a pattern for their addresses; returns what lets them through. */
export async function holdRequests(page: Page, urlPattern: string): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(urlPattern, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/**
 * Waits until the page has come to rest: time stands still, nothing is looked for, and what came of the last key or
 * click is on the screen. A run that plays on by itself never does.
 */
export const waitUntilSettled = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await window.redoscope!.ready;
    const isRunning = () => (window.redoscope!.state() as PageState).state !== 'paused';
    const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    do {
      while (isRunning()) await nextFrame();
      // By then React has done what it had put off. An idle callback may wait for seconds where nothing is painted.
      await scheduler.postTask(() => {}, { priority: 'background' });
      await nextFrame();
    } while (isRunning());
  });

/** What a question to the page is answered once it has come to rest: whatever a test asks after a key or a click. */
export async function evaluateWhenSettled<T>(
  page: Page,
  pageFunction: () => T,
): Promise<Awaited<T>> {
  await waitUntilSettled(page);
  return page.evaluate(pageFunction) as Promise<Awaited<T>>;
}

/** Presses keys one after another, each when the page has come to rest from the one before. */
export async function pressKeys(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key);
    await waitUntilSettled(page);
  }
}

export const readState = (page: Page): Promise<PageState> =>
  evaluateWhenSettled(page, () => window.redoscope!.state() as PageState);

/** The cluster at this very moment, in a run that plays on purpose. */
export const readStateWhilePlaying = (page: Page): Promise<PageState> =>
  page.evaluate(() => window.redoscope!.state() as PageState);

export const readFingerprint = (page: Page): Promise<RunFingerprint> =>
  evaluateWhenSettled(page, () => {
    const { hash, position } = window.redoscope!;
    return { hash: hash(), position: position() };
  });

export const openRun = (page: Page, source: unknown): Promise<void> =>
  page.evaluate((input) => window.redoscope!.open(input), source);

export const seek = (page: Page, at: number | Position): Promise<void> =>
  page.evaluate((target) => window.redoscope!.seek(target), at);

/** Lets the cluster run for some simulated microseconds, at once. */
export async function advanceUs(page: Page, us: number): Promise<void> {
  await page.evaluate(
    (durationUs) => window.redoscope!.seek(window.redoscope!.time() + durationUs),
    us,
  );
}
