import type { Locator, Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { advanceMs, openWarmedUpRun, waitForViewReady } from '../workbench-page.ts';

async function openLog(page: Page): Promise<Locator> {
  await openWarmedUpRun(page);
  await advanceMs(page, 2_000);
  await page.keyboard.press('2');
  await page.getByRole('combobox', { name: 'Protection group' }).selectOption('all');
  await waitForViewReady(page);
  await page.getByRole('group', { name: /^Log/ }).press('+');
  return page.getByRole('group', { name: /^Log: single/ });
}

/** Returns the LSN of the record at `x`, from the readout that appears on hover. */
async function lsnAt(log: Locator, x: number): Promise<number> {
  await log.hover({ position: { x, y: 200 } });
  await log.evaluate(() => new Promise(requestAnimationFrame));
  const readout = await log.page().locator('#view-readout').textContent();
  return Number(/^Redo record (\d+)/.exec(readout!)![1]);
}

/** The span is a whole number of columns, both by default and at a zoom of 1.25. */
const recordsInView = async (log: Locator): Promise<number> =>
  (await lsnAt(log, 1_030)) - (await lsnAt(log, 350));

test('a trackpad pinch zooms the log in proportion, around the pointer', async ({ page }) => {
  const log = await openLog(page);
  const before = await recordsInView(log);
  const anchor = await lsnAt(log, 400);
  const pinch = async (deltaY: number): Promise<void> => {
    await log.hover({ position: { x: 400, y: 200 } });
    await page.keyboard.down('Control');
    for (let i = 0; i < 4; i++) await page.mouse.wheel(0, deltaY);
    await page.keyboard.up('Control');
  };
  await pinch(-1);
  expect((await recordsInView(log)) / before).toBeGreaterThan(0.9);
  await pinch(-10);
  expect((await recordsInView(log)) / before).toBeLessThan(0.75);
  expect(Math.abs((await lsnAt(log, 400)) - anchor)).toBeLessThanOrEqual(1);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true });

  test('fingers zoom and pan the log, and still scroll a short window', async ({ page }) => {
    const log = await openLog(page);
    const browser = await page.context().newCDPSession(page);
    const swipe = async (fingersAt: (progress: number) => { x: number; y: number }[]) => {
      for (const progress of [0, 0.5, 1])
        await browser.send('Input.dispatchTouchEvent', {
          type: progress === 0 ? 'touchStart' : 'touchMove',
          touchPoints: fingersAt(progress),
        });
      await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    const before = await recordsInView(log);
    await swipe((progress) =>
      [-1, 1].map((side) => ({ x: 600 + side * (200 + 50 * progress), y: 300 })),
    );
    expect((await recordsInView(log)) / before).toBeCloseTo(0.8, 1);
    const dragged = await lsnAt(log, 400);
    await swipe((progress) => [{ x: 400 + 150 * progress, y: 300 }]);
    // The log scrolls by whole columns, and the finger has moved by three and a half.
    expect(Math.abs((await lsnAt(log, 550)) - dragged)).toBeLessThanOrEqual(1);

    await page.setViewportSize({ width: 320, height: 256 });
    await waitForViewReady(page);
    await page.evaluate(() => scrollTo(0, 0));
    await swipe((progress) => [{ x: 160, y: 220 - 100 * progress }]);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  });
});
