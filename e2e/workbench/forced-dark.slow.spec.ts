import type { Page } from '@playwright/test';
import { colorTokens } from '../../src/graphics/scene/theme/tokens.ts';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';

test.use(FIRST_VISIT);

/** Sets the attribute with which the extension announces itself. */
const startDarkReader = (page: Page): Promise<void> =>
  page.evaluate(() => document.documentElement.setAttribute('data-darkreader-scheme', 'dark'));

/** Expects the page and the picture to use the same theme. */
async function expectTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  const color = colorTokens.text[theme];
  const channels = color.match(/\w\w/g)?.map((hex) => Number.parseInt(hex, 16));
  await expect(page.locator('body')).toHaveCSS('color', `rgb(${channels?.join(', ')})`);
  const readPicture = () => page.evaluate(() => JSON.stringify(window.redoscope!.displayList()));
  await expect.poll(readPicture).toContain(color);
}

for (const [name, path] of [
  ['the first screen', ''],
  ['a chapter', '#ch=s02.change'],
  ['a saved page', 'standalone.html'],
] as const) {
  test(`on ${name}, our dark theme replaces Dark Reader`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
    await openPage(page, path);
    await expectTheme(page, 'light');
    await startDarkReader(page);
    await expect(page.locator('meta[name=darkreader-lock]')).toBeAttached();
    await expectTheme(page, 'dark');
  });
}

test('Chrome’s automatic dark mode leaves the page and the picture in one theme', async ({
  openInNewContext,
  baseURL,
}) => {
  const page = await openInNewContext('about:blank', {
    ...FIRST_VISIT,
    baseURL: baseURL ?? '',
    reducedMotion: 'reduce',
  });
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setAutoDarkModeOverride', { enabled: true });
  await openPage(page);
  await expectTheme(page, 'dark');
  // On a dark system, a page that the user has set to the light theme can opt out.
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.evaluate(() => document.documentElement.setAttribute('data-theme', 'light'));
  await expectTheme(page, 'light');
});
