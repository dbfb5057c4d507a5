import type { Locator, Page } from '@playwright/test';
import { expect, expectAccessibleInBothThemes, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, readState, waitUntilSettled } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use(FIRST_VISIT);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const closeButton = (page: Page) => page.locator('[aria-label=Cluster] [aria-expanded=true]');
const expectOpened = (page: Page, name: string) =>
  expect(closeButton(page)).toHaveAccessibleName(`Close ${name}`);

async function expectNothingKilled(page: Page): Promise<void> {
  const { hosts } = await readState(page);
  expect(hosts.filter(({ state }) => state !== 'up')).toEqual([]);
  await expect(page.getByRole('button', { name: /^Restart/ })).toHaveCount(0);
}

async function centerOf(target: Locator) {
  const { x, y, width, height } = (await target.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** Turns the wheel until `check` passes. A notch that follows another too closely is ignored. */
const turnWheel = (page: Page, deltaY: number, check: () => Promise<void>) =>
  expect(async () => {
    await page.mouse.wheel(0, deltaY);
    await check();
  }).toPass();

for (const [screen, fragment] of [
  ['the first screen', ''],
  ['a question', '#q=4'],
] as const)
  test.describe(screen, () => {
    test.beforeEach(async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openPage(page, fragment);
      await waitUntilSettled(page);
    });

    test('opens a node by its button, kills it, and keeps both in the link', async ({ page }) => {
      await button(page, 'Look inside B1').click();
      await expect(button(page, 'Close B1')).toBeFocused();
      await button(page, 'Kill B1').click();
      await expect(button(page, 'Restart B1')).toBeVisible();
      await expectOpened(page, 'B1');
      await expectAccessibleInBothThemes(page);
      await page.reload();
      await expectOpened(page, 'B1');
      await expect(button(page, 'Restart B1')).toBeVisible();
      await page.evaluate(() => {
        location.hash = '#q=quorum';
      });
      await expect(button(page, 'Look inside B1')).toBeVisible();
      await page.goBack();
      await expectOpened(page, 'B1');
    });

    test('opens an instance without killing it, even by a double click', async ({ page }) => {
      await button(page, 'Look inside the writer').dblclick();
      await expectOpened(page, 'the writer');
      await expectNothingKilled(page);
    });

    test('zooms with the wheel, from a node out to the volume', async ({ page }) => {
      const soon = { timeout: 2_000 };
      await button(page, 'Kill C1').hover();
      await page.mouse.wheel(0, -120);
      await expectOpened(page, 'C1');
      await turnWheel(page, 120, () => expect(closeButton(page)).toHaveCount(0, soon));
      await expectNothingKilled(page);
      const headline = page.locator('#headline');
      await turnWheel(page, 120, () =>
        expect(headline).toHaveAttribute('data-caption', 'zoom.volume', soon),
      );
    });

    test('opens the focused node and a page by keyboard, and keeps the focus', async ({ page }) => {
      await button(page, 'Kill B2').focus();
      await page.keyboard.press('+');
      await expectOpened(page, 'B2');
      await expect(button(page, 'Kill B2')).toBeFocused();
      await page.keyboard.press('Tab');
      await expect(closeButton(page)).toBeFocused();
      await page.keyboard.press('Tab');
      await expect(page.locator(':focus')).toHaveAccessibleName(/^Open page/);
      await page.keyboard.press('Enter');
      await expect(button(page, 'Back to all pages of B2')).toBeFocused();
      await page.keyboard.press('-');
      await expect(page.locator(':focus')).toHaveAccessibleName(/^Open page/);
      await page.keyboard.press('Escape');
      await expect(button(page, 'Look inside B2')).toBeFocused();
      await page.keyboard.press('ArrowDown');
      await expect(button(page, 'Look inside C1')).toBeFocused();
      await page.keyboard.press('ArrowLeft');
      await expect(button(page, 'Kill C1')).toBeFocused();
    });

    test.describe('on a phone', () => {
      test.use({ hasTouch: true, isMobile: true, viewport: PHONE });

      test('opens by a tap or a pinch', async ({ page }) => {
        if (fragment) await button(page, 'Look inside the writer').tap();
        else {
          await button(page, 'Actions for the writer').tap();
          await page.getByRole('menuitem', { name: 'Look inside' }).tap();
        }
        await expectOpened(page, 'the writer');
        await closeButton(page).tap();
        const { x, y } = await centerOf(button(page, 'Kill B1'));
        const session = await page.context().newCDPSession(page);
        const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...xs: number[]) =>
          session.send('Input.dispatchTouchEvent', {
            type,
            touchPoints: xs.map((dx) => ({ x: x + dx, y })),
          });
        await touch('touchStart', -20, 20);
        for (let dx = 25; dx <= 90; dx += 5) await touch('touchMove', -dx, dx);
        await touch('touchEnd');
        await expectOpened(page, 'B1');
        expect(await page.evaluate(() => visualViewport?.scale)).toBe(1);
        await touch('touchStart', -60, 60);
        await touch('touchMove', -20, 20);
        await touch('touchEnd');
        await expect(closeButton(page)).toHaveCount(0);
        await expectNothingKilled(page);
      });
    });
  });

test('a double tap on Close opens nothing else, although iOS does not count taps', async ({
  page,
}) => {
  // A lesson has no menus, so its magnifiers take taps.
  await openPage(page, '#q=4');
  await button(page, 'Look inside B1').click();
  await expectOpened(page, 'B1');
  const tap = (name: string, timeStamp: number) =>
    button(page, name).evaluate((target, value) => {
      const press = new PointerEvent('pointerdown', { pointerType: 'touch', bubbles: true });
      target.dispatchEvent(Object.defineProperty(press, 'timeStamp', { value }));
      target.dispatchEvent(new PointerEvent('pointerup', { bubbles: true }));
      target.dispatchEvent(new MouseEvent('click', { detail: 1, bubbles: true }));
    }, timeStamp);
  await tap('Close B1', 1_000);
  await tap('Look inside A2', 1_150);
  // If the second tap had opened A2, this button would be gone.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  await tap('Look inside A2', 2_000);
  await expectOpened(page, 'A2');
});
