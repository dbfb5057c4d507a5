import type { Locator, Page } from '@playwright/test';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { runSql } from '../sql.ts';
import { captionRegion, openPanel } from '../workbench-page.ts';

/** A window of 1280 × 1024 at 400% zoom, which WCAG 1.4.10 requires to work. */
const ZOOMED = { width: 320, height: 256 };

test.use(REDUCED_MOTION);

/** Asserts that the elements are stacked in this order, on a page that fits the window's width. */
async function expectStacked(page: Page, ...elements: readonly Locator[]): Promise<void> {
  let bottom = Number.NEGATIVE_INFINITY;
  for (const element of elements) {
    const { y, height } = (await element.boundingBox())!;
    expect(height).toBeGreaterThan(0);
    expect(y).toBeGreaterThanOrEqual(bottom - 1);
    bottom = y + height;
  }
  const overflowPx = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(overflowPx).toBe(0);
}

/** Asserts that the wheel over the middle of the window, and then Page Down, scroll the page. */
async function expectScrolls(page: Page): Promise<void> {
  const header = page.locator('#header');
  const headerTop = async () => (await header.boundingBox())!.y;
  await page.mouse.move(ZOOMED.width / 2, ZOOMED.height / 2);
  for (const scroll of [() => page.mouse.wheel(0, 100), () => page.keyboard.press('PageDown')]) {
    await header.evaluate((element) => element.scrollIntoView());
    await scroll();
    await expect.poll(headerTop).toBeLessThanOrEqual(-100);
  }
}

test('at 400% zoom, the workbench keeps its regions apart and scrolls', async ({ page }) => {
  await page.setViewportSize(ZOOMED);
  await openPage(page);
  const stage = page.locator('[data-frame=picture]');
  expect((await stage.boundingBox())!.height).toBeGreaterThan(ZOOMED.height);
  await page.keyboard.press('3');
  await expect(page.locator('[data-pans=true]')).toHaveCSS('touch-action', 'pan-y');
  await expectScrolls(page);
  await openPanel(page, 'SQL');
  const sql = page.getByRole('textbox', { name: 'SQL' });
  await expectStacked(page, stage, captionRegion(page), sql, page.locator('#playback'));
  await sql.click();
  await runSql(page, 'SELECT * FROM orders LIMIT 20');
  await expect(page.getByRole('log', { name: 'Results' })).toContainText('20 rows');
  await expect(sql).toBeInViewport();
});

for (const size of [ZOOMED, { width: 1280, height: 640 }]) {
  test(`at ${size.width} × ${size.height}, the focused menu item is never covered`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await openPage(page);
    await page.getByRole('button', { name: /^Storage node A1/ }).focus();
    await page.keyboard.press('m');
    const items = page.getByRole('menuitem');
    const isCovered = (item: Element): boolean => {
      const { x, y, width, height } = item.getBoundingClientRect();
      return !item.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    await items.first().focus();
    expect(await items.nth(1).evaluate(isCovered)).toBe(false);
    for (const item of (await items.all()).slice(1, 7)) {
      await page.keyboard.press('ArrowDown');
      await expect(item).toBeFocused();
      expect(await item.evaluate(isCovered)).toBe(false);
    }
  });
}

test('the app becomes ready in a hidden iframe', async ({ page }) => {
  await page.goto('/glossary.html');
  const version = await page.evaluate(async () => {
    const frame = Object.assign(document.createElement('iframe'), { hidden: true, src: '/' });
    await new Promise((onload) => document.body.append(Object.assign(frame, { onload })));
    await frame.contentWindow!.redoscope!.ready;
    return frame.contentWindow!.redoscope!.version;
  });
  expect(version).toBeTruthy();
});

test('paused canvases follow the pixel ratio', async ({ openInNewContext }) => {
  const size = { width: 640, height: 600 };
  const page = await openInNewContext('/#q=writer', { viewport: size, reducedMotion: 'reduce' });
  const session = await page.context().newCDPSession(page);
  const readRatios = () =>
    page
      .locator('canvas:visible')
      .evaluateAll((all: HTMLCanvasElement[]) =>
        all.map(({ width, clientWidth }) => Math.round(width / clientWidth)),
      );
  const expectRatio = async (deviceScaleFactor: number): Promise<void> => {
    const metrics = { ...size, deviceScaleFactor, mobile: false };
    await session.send('Emulation.setDeviceMetricsOverride', metrics);
    // Chromium reevaluates media queries after an emulated ratio change only if prompted.
    for (const media of ['screen', null] as const) await page.emulateMedia({ media });
    await expect.poll(readRatios).toEqual([deviceScaleFactor]);
  };
  await expectRatio(2);
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(page.getByRole('toolbar', { name: 'Cluster' })).toBeVisible();
  for (const ratio of [2, 4, 1]) await expectRatio(ratio);
});

test.describe('at 400% zoom, on a first visit', () => {
  test.use({ ...FIRST_VISIT, viewport: ZOOMED });

  test('the first screen, a question and the incidents scroll', async ({ page }) => {
    for (const fragment of ['', '#q=row', '#q=incidents']) {
      await page.goto('about:blank');
      await openPage(page, fragment);
      const caption = page.locator('#headline').locator('..');
      await expectStacked(page, page.locator('#header'), page.locator('#headline'));
      if (fragment !== '#q=incidents')
        await expectStacked(page, caption, page.locator('#playback'));
      await expectScrolls(page);
    }
  });

  test('an embed still fits its frame', async ({ page }) => {
    await page.goto('/#embed=1');
    await expect(page.locator('#playback')).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(ZOOMED.height);
  });
});
