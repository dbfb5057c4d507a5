/**
 * Shared Playwright fixtures for the end-to-end tests, which run against the production build.
 * Specs import `test` from here, so that any console error, uncaught exception or cross-origin
 * request fails them. A test that expects errors checks the `pageErrors` fixture and then empties
 * it.
 *
 * Tests open the workbench unless they use `FIRST_VISIT`, which opens the sandbox.
 * `page-api.ts` controls the simulation through `window.redoscope`, and `workbench-page.ts` and
 * `sql.ts` operate the UI.
 */
import {
  type BrowserContext,
  type BrowserContextOptions,
  test as base,
  expect,
  type Page,
} from '@playwright/test';
import { findAxeViolations } from './axe.ts';
import { NO_CACHE_COOKIE, PagePool } from './page-pool.ts';

interface Fixtures {
  /** Starts with empty caches, for tests of how the app loads. */
  readonly coldCache: boolean;
  /** How many times faster than usual runs play. The player allows at most 100 ms per frame. */
  readonly playbackSpeedup: number;
  /** Returns a blank page with its own storage. `options` override those of the test. */
  readonly newPage: (options?: BrowserContextOptions) => Promise<Page>;
  /** An additional origin that requests may go to: that of a host page that embeds Redoscope. */
  readonly host: string;
  /**
   * Console errors, uncaught exceptions and cross-origin requests. Must be empty when the test
   * ends.
   */
  readonly pageErrors: string[];
  /**
   * Opens a URL in a new browser context, as a second user would, and waits until the app is ready.
   */
  readonly openInNewContext: (url: string, options?: BrowserContextOptions) => Promise<Page>;
}

function collectPageErrors(
  context: BrowserContext,
  origins: readonly string[],
  pageErrors: string[],
): void {
  context.on('console', (message) => {
    if (message.type() === 'error') pageErrors.push(`console error: ${message.text()}`);
  });
  context.on('weberror', (failure) => {
    pageErrors.push(`uncaught: ${failure.error().message}`);
  });
  context.on('request', (request) => {
    const url = new URL(request.url());
    const local = ['data:', 'blob:', 'file:'].includes(url.protocol);
    if (!local && !origins.includes(url.origin)) pageErrors.push(`request to ${url.origin}`);
  });
}

/** Runs in the page. Playback follows the time that animation frames report. */
export function speedUpFrames(factor: number): void {
  const request = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => request((ms) => callback(ms * factor));
}

/**
 * Runs in the page. Headless Chromium has its own cursor at (0, 0), which it reports at a random
 * moment after a navigation. A picture would then reveal the controls that it shows on hover.
 */
function ignoreIdleCursor(): void {
  const onMove = (event: PointerEvent): void => {
    if (event.isTrusted && event.x === 0 && event.y === 0) event.stopImmediatePropagation();
    else removeEventListener('pointermove', onMove, true);
  };
  addEventListener('pointermove', onMove, true);
}

/** A test that fails on console errors, uncaught errors and requests to any other origin. */
export const test = base.extend<Fixtures, { readonly pagePool: PagePool }>({
  pagePool: [({ browser }, use) => use(new PagePool(browser)), { scope: 'worker' }],
  coldCache: [false, { option: true }],
  playbackSpeedup: [1, { option: true }],
  // A pooled page has only the options named here, so add any other that a test passes to `test.use`.
  newPage: async (
    {
      pagePool,
      viewport,
      storageState,
      permissions,
      colorScheme,
      reducedMotion,
      hasTouch,
      isMobile,
      deviceScaleFactor,
      contextOptions,
    },
    use,
  ) => {
    const device = { viewport, hasTouch, isMobile, deviceScaleFactor, colorScheme, reducedMotion };
    const defaults = { ...device, storageState, permissions, ...contextOptions };
    await use((options) => pagePool.acquire({ ...defaults, ...options } as BrowserContextOptions));
    await pagePool.releaseAll();
  },
  context: async (
    { browser, baseURL, newPage, coldCache, serviceWorkers, javaScriptEnabled },
    use,
  ) => {
    if (!coldCache && serviceWorkers === 'block' && javaScriptEnabled)
      return use((await newPage()).context());
    const context = await browser.newContext();
    await context.addCookies([{ name: NO_CACHE_COOKIE, value: '1', url: baseURL! }]);
    await use(context);
    await context.close();
  },
  page: async ({ context, playbackSpeedup }, use) => {
    const page = context.pages()[0] ?? (await context.newPage());
    await page.addInitScript(ignoreIdleCursor);
    if (playbackSpeedup !== 1) await page.addInitScript(speedUpFrames, playbackSpeedup);
    await use(page);
  },
  host: ['', { option: true }],
  pageErrors: [
    async ({ context, baseURL, host }, use) => {
      const pageErrors: string[] = [];
      collectPageErrors(context, [new URL(baseURL ?? '').origin, host], pageErrors);
      await use(pageErrors);
      expect(pageErrors).toEqual([]);
    },
    { auto: true },
  ],
  openInNewContext: async ({ newPage, baseURL, pageErrors }, use) => {
    await use(async (url, options) => {
      const page = await newPage(options);
      collectPageErrors(page.context(), [new URL(baseURL ?? '').origin], pageErrors);
      await page.goto(url);
      await page.evaluate(() => window.redoscope?.ready);
      return page;
    });
  },
});

/**
 * Asserts that axe finds no accessibility violations, and lists any that it finds. If `rules` are
 * given, only those are checked.
 */
export async function expectAccessible(page: Page, ...rules: readonly string[]): Promise<void> {
  expect(await findAxeViolations(page, rules)).toEqual([]);
}

/**
 * Asserts that there are no accessibility violations in the light and dark themes. Rules that do
 * not depend on color run only once.
 */
export async function expectAccessibleInBothThemes(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
  await expectAccessible(page);
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await expectAccessible(page, 'color-contrast', 'link-in-text-block');
}

/** Empty browser storage, as on a first visit. Use with `test.use(FIRST_VISIT)`. */
export const FIRST_VISIT = { storageState: { cookies: [], origins: [] } };

/** Nothing plays until the test asks for it, and lessons skip to their results. */
export const REDUCED_MOTION = { reducedMotion: 'reduce' } as const;

/** Full motion at six times the speed, for tests that wait for a run to pause at a result. */
export const FAST_PLAYBACK = { reducedMotion: 'no-preference', playbackSpeedup: 6 } as const;

/** Switches an open page to that speed, for a test that waits for a restart or a failover to end. */
export const speedUpPlayback = (page: Page): Promise<void> =>
  page.evaluate(speedUpFrames, FAST_PLAYBACK.playbackSpeedup);

export { expect } from '@playwright/test';

/**
 * `expect` with a longer timeout, for results that need computation or playback and can be slow on
 * a busy machine.
 */
export const expectEventually = expect.configure({ timeout: 120_000 });
