/**
 * Shared Playwright fixtures for the end-to-end tests, which run against the production build.
 * Specs import `test` from here, so that any console error, uncaught exception or cross-origin
 * request fails them. A test that expects errors checks the `pageErrors` fixture and then empties
 * it.
 *
 * Tests open the workbench unless they use `FIRST_VISIT`, which opens the landing page.
 * `page-api.ts` controls the simulation through `window.redoscope`, and `workbench-page.ts` and
 * `sql.ts` operate the UI.
 */
import AxeBuilder from '@axe-core/playwright';
import {
  type BrowserContext,
  type BrowserContextOptions,
  test as base,
  expect,
  type Page,
} from '@playwright/test';

interface Fixtures {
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

/** A test that fails on console errors, uncaught errors and requests to any other origin. */
export const test = base.extend<Fixtures>({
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
  openInNewContext: async ({ browser, baseURL, pageErrors }, use) => {
    const contexts: BrowserContext[] = [];
    await use(async (url, options) => {
      const context = await browser.newContext(options);
      contexts.push(context);
      collectPageErrors(context, [new URL(baseURL ?? '').origin], pageErrors);
      const page = await context.newPage();
      await page.goto(url);
      await page.evaluate(() => window.redoscope?.ready);
      return page;
    });
    for (const context of contexts) await context.close();
  },
});

/**
 * Asserts that axe finds no accessibility violations, and lists any that it finds. If `rules` are
 * given, only those are checked.
 */
export async function expectAccessible(page: Page, ...rules: readonly string[]): Promise<void> {
  // Legacy mode skips the extra page that axe opens to merge results across frames, which this page
  // does not need.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  // Event list rows all have the same structure, as do the steps of a transcript chapter, so only
  // the first few are checked.
  axe.exclude('[aria-label=Events] li:nth-child(n+7)');
  axe.exclude('main > section > article:nth-of-type(n+3)');
  // Screen readers read only the text alternative of an image, not the SVG inside it.
  axe.exclude('figure [role=img] > svg');
  if (rules.length > 0) axe.withRules([...rules]);
  const { violations } = await axe.analyze();
  const messages = violations.flatMap(({ id, help, nodes }) =>
    nodes.map(({ target }) => `${id}: ${help} at ${target.join(' ')}`),
  );
  expect(messages).toEqual([]);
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

export { expect } from '@playwright/test';

/**
 * `expect` with a longer timeout, for results that need computation or playback and can be slow on
 * a busy machine.
 */
export const expectEventually = expect.configure({ timeout: 120_000 });
