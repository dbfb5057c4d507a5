/** Keyboards and touch screens other than those of the machine that runs the tests. */

import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';
import { selectBySearch } from '../workbench-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const ANDROID = 'Mozilla/5.0 (Linux; Android 14; K) Chrome/130.0.0.0 Mobile Safari/537.36';
const WINDOWS = 'Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/130.0.0.0 Safari/537.36';

const wordField = (page: Page) => page.getByRole('textbox', { name: 'Your word' });

const setNavigator = (page: Page, values: Partial<Navigator>) =>
  page.addInitScript((all) => {
    for (const [name, value] of Object.entries(all))
      Object.defineProperty(navigator, name, { value });
  }, values);

for (const [device, userAgent, text, keyCode, starts] of [
  ['Android', ANDROID, 'banana', 13, true],
  ['Android', ANDROID, 'nihao', 229, false],
  ['Android', ANDROID, 'にほん', 13, false],
  ['Android', ANDROID, '你好', 13, false],
  ['Android', ANDROID, '한글', 13, false],
  ['Windows', WINDOWS, 'nihao', 13, false],
] as const)
  test(`on ${device}, Enter (${keyCode}) while composing ${text} ${starts ? 'starts' : 'does not start'} the write`, async ({
    page,
  }) => {
    await setNavigator(page, { userAgent });
    await openPage(page);
    await wordField(page).click();
    const session = await page.context().newCDPSession(page);
    const caret = { selectionStart: text.length, selectionEnd: text.length };
    await session.send('Input.imeSetComposition', { text, ...caret });
    const enter = { key: 'Enter', windowsVirtualKeyCode: keyCode };
    await session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...enter });
    await session.detach();
    // Starting the write moves the focus during the key press, so there is nothing to wait for.
    await expect(starts ? page.locator('#main-button') : wordField(page)).toBeFocused();
    if (starts) await expect(page.locator('#headline')).toContainText(`“${text}”`);
  });

test('Page Down in the word field takes the story’s first step, as Enter does', async ({
  page,
}) => {
  await openPage(page);
  await wordField(page).click();
  await page.keyboard.type('kiwi');
  await page.keyboard.press('PageDown');
  await expect(page.locator('#headline')).toHaveText(/“kiwi”.*memory/);
  await expect(page.locator('#main-button')).toBeFocused();
});

test('the statement shows a right-to-left word with its punctuation on the left', async ({
  page,
}) => {
  await openPage(page);
  await wordField(page).fill('مرحبا!');
  await page.keyboard.press('Enter');
  const word = page.locator('code bdi', { hasText: 'مرحبا!' });
  await expect(word).toHaveCSS('direction', 'rtl');
  await expect(word.locator('..')).toContainText("= 'مرحبا!' WHERE");
});

test('on a Mac, Search shows the shortcut that opens it', async ({ page }) => {
  await setNavigator(page, { platform: 'MacIntel' });
  await openPage(page);
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(page.getByRole('button', { name: 'Search' })).toHaveAttribute(
    'title',
    'Search (Cmd+K)',
  );
  await page.keyboard.press('Meta+k');
  await expect(page.getByRole('combobox', { name: 'Commands and places' })).toBeFocused();
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: PHONE });

  const smallFields = (page: Page) =>
    page
      .locator('select, textarea, input:not([type=checkbox], [type=radio], [type=range])')
      .evaluateAll((fields) =>
        fields
          .filter((field) => Number.parseFloat(getComputedStyle(field).fontSize) < 16)
          .map((field) => field.outerHTML),
      );

  test('no field has text under 16 px, at which iOS would zoom in', async ({ page }) => {
    await openPage(page);
    await page.getByRole('button', { name: 'All tools' }).click();
    await expect(page.getByRole('toolbar', { name: 'Cluster' })).toBeVisible();
    await selectBySearch(page, 'Open the SQL console');
    await expect(page.getByRole('textbox', { name: 'SQL' })).toBeVisible();
    expect(await smallFields(page)).toEqual([]);
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await expect(page.getByRole('textbox', { name: 'Link' })).toBeVisible();
    expect(await smallFields(page)).toEqual([]);
  });
});
