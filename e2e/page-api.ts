import type { Page } from '@playwright/test';
import type { ClusterView } from '../src/sim/aurora/view/view.ts';
import type { Position } from '../src/sim/engine/time.ts';

/** The cluster state returned by `window.redoscope.state()`. */
export type PageState = ClusterView & {
  readonly state: string;
  readonly position: Position;
  readonly edge: Position;
  readonly checker: { readonly rules: number; readonly upTo: Position; readonly broken: number };
};

/** A run's state hash and position, used to check that two runs are at the same moment. */
export interface RunFingerprint {
  readonly hash: string;
  readonly position: Position;
}

/** Runs in the page. */
function startsWithTools(): boolean {
  try {
    return JSON.parse(localStorage.getItem('redoscope:settings') ?? '').simple !== true;
  } catch {
    // Missing, corrupt or blocked settings make it a first visit.
    return false;
  }
}

/** Runs in the page. The tools' tests expect the dense load of `one-group`, from time zero. */
async function openToolsTestRun(): Promise<void> {
  const api = window.redoscope!;
  const wasPlaying = (api.state() as PageState).state !== 'paused';
  await api.open('one-group');
  if (wasPlaying) await api.play();
}

/**
 * Opens the app at a URL fragment and waits until `window.redoscope` is ready. Without a fragment,
 * a page that starts with all tools gets the preset `one-group`. Pass '' to keep the app's own run.
 */
export async function openPage(page: Page, fragment?: string): Promise<void> {
  await page.goto(`/${fragment ?? ''}`);
  await page.evaluate(() => window.redoscope!.ready);
  if (fragment === undefined && (await page.evaluate(startsWithTools)))
    await page.evaluate(openToolsTestRun);
}

/** Delays requests that match `urlPattern`. Returns a function that releases them. */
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
 * Waits until the simulation is paused, no seek is in progress, and the result of the last key
 * press or click is rendered. Never resolves while the run keeps playing.
 */
export const waitUntilSettled = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await window.redoscope!.ready;
    const isRunning = () => (window.redoscope!.state() as PageState).state !== 'paused';
    const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    do {
      while (isRunning()) await nextFrame();
      // A background task runs after React's deferred work. An idle callback could take seconds to
      // fire when nothing is being painted.
      await scheduler.postTask(() => {}, { priority: 'background' });
      await nextFrame();
    } while (isRunning());
  });

/**
 * Evaluates a function once the page has settled. Use it to read state after a key press or click.
 */
export async function evaluateWhenSettled<T>(
  page: Page,
  pageFunction: () => T,
): Promise<Awaited<T>> {
  await waitUntilSettled(page);
  return page.evaluate(pageFunction) as Promise<Awaited<T>>;
}

/** Presses the keys in order, waiting for the page to settle after each. */
export async function pressKeys(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key);
    await waitUntilSettled(page);
  }
}

export const readState = (page: Page): Promise<PageState> =>
  evaluateWhenSettled(page, () => window.redoscope!.state() as PageState);

/** Returns the cluster state immediately, without waiting for the run to pause. */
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

/** Seeks forward by `us` simulated microseconds. */
export async function advanceUs(page: Page, us: number): Promise<void> {
  await page.evaluate(
    (durationUs) => window.redoscope!.seek(window.redoscope!.time() + durationUs),
    us,
  );
}
