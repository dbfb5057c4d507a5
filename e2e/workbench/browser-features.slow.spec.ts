import { expect, test } from '../fixtures.ts';
import { holdTimers } from '../hold-timers.ts';
import { openPage, waitUntilSettled } from '../page-api.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

test('a lost canvas context shows a notice, and the canvas is redrawn when it is restored', async ({
  page,
}) => {
  await openPage(page);
  const canvas = page.locator('#stage canvas').first();
  const alert = page.locator('#stage').getByRole('alert');
  await canvas.dispatchEvent('contextlost');
  await expect(alert).toContainText('It will be redrawn automatically');
  // A restored context starts out blank.
  await canvas.evaluate((element: HTMLCanvasElement) => {
    element.getContext('2d')?.reset();
    element.dispatchEvent(new Event('contextrestored'));
  });
  await expect(alert).toHaveCount(0);
  const painted = () =>
    canvas.evaluate((element: HTMLCanvasElement) => {
      const { width, height } = element;
      const pixels = element.getContext('2d')?.getImageData(0, 0, width, height).data;
      return pixels?.some((value) => value > 0);
    });
  await expect.poll(painted).toBe(true);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test('a long press opens the menu, which stays open after release', async ({ page, context }) => {
    await openPage(page);
    await waitUntilSettled(page);
    const box = await page.getByRole('button', { name: /^Kill B2/ }).boundingBox();
    const touchPoints = [{ x: box!.x + 12, y: box!.y + 10 }];
    const browser = await context.newCDPSession(page);
    const crash = page.getByRole('menuitem', { name: /^Kill B2/ });
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', points = touchPoints) =>
      browser.send('Input.dispatchTouchEvent', { type, touchPoints: points });

    // The touch move must arrive before the page or the browser detects a long press, even on a
    // busy machine.
    await page.evaluate(holdTimers, 'touchmove');
    const moved = [{ x: box!.x + 32, y: box!.y + 30 }];
    await Promise.all([touch('touchStart'), touch('touchMove', moved)]);
    await page.waitForTimeout(700);
    await touch('touchEnd', []);
    await expect(crash).toHaveCount(0);

    await touch('touchStart');
    await expect(crash).toBeVisible();
    await touch('touchEnd', []);
    await page.waitForTimeout(300);
    await crash.tap();
    await expect(page.getByRole('button', { name: /^Storage node B2, down/ })).toBeVisible();
  });
});
