import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { cell } from '../frame-layout.ts';
import { openPage, seek, waitUntilSettled } from '../page-api.ts';
import { selectBySearch } from '../workbench-page.ts';
import { expectSwipeToScroll, swipe } from './swipe.ts';

const slider = (page: Page) => page.getByRole('slider', { name: 'Time', exact: true });
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

/** Locates a checkbox item in the Time tools menu or the Speed menu. */
const toggle = (page: Page, name: RegExp) => page.getByRole('menuitemcheckbox', { name });
const timeTools = (page: Page) => button(page, 'Simulated time tools');
const speed = (page: Page) => page.getByRole('button', { name: /^Speed: / });

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('on a phone, all time tools are available and the timeline is at least 44 px tall to touch', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await speed(page).click();
  await toggle(page, /^Skip idle time/).click();
  await expect(toggle(page, /^Skip idle time/)).not.toBeChecked();
  await page.keyboard.press('Escape');
  await timeTools(page).click();
  for (const name of [/^Scale the timeline/, /^Loop around/]) await toggle(page, name).click();
  await expect(toggle(page, /^Scale the timeline/)).toBeChecked();
  await expect(toggle(page, /^Stop looping/)).toBeChecked();
  await page.keyboard.press('Escape');
  expect((await slider(page).boundingBox())!.height).toBeGreaterThanOrEqual(44);
  await expect(page.getByRole('slider', { name: 'Loop start' })).toBeVisible();
  await expectAccessible(page);
  await timeTools(page).click();
  await page.getByRole('menuitem', { name: /^Pause on/ }).click();
  await toggle(page, /^A commit/).click();
  await expectAccessible(page);
});

test('the timeline, its menus and the other branches are accessible', async ({ page }) => {
  await seek(page, 16_000);
  await seek(page, 6_000);
  await button(page, 'Kill B2').click();
  await timeTools(page).click();
  await toggle(page, /^Loop around/).click();
  await page.getByRole('menuitem', { name: /^Pause on/ }).click();
  await toggle(page, /^A commit/).click();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(timeTools(page)).toBeFocused();

  // The loop’s bracket lies in the middle.
  await slider(page).hover({ position: { x: 40, y: 32 } });
  await expect(page.getByText(/writes: /).last()).toBeVisible();
  await expectAccessible(page);

  await speed(page).click();
  await expect(toggle(page, /^Skip idle time/)).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(speed(page)).toBeFocused();

  await selectBySearch(page, 'Open the What happened panel');
  await page.getByText('1 other branch').click();
  await expect(page.getByRole('button', { name: /^Switch to/ })).toBeVisible();
  await expectAccessible(page);
});

test('an outage moves no picture, and only a horizontal swipe seeks', async ({
  openInNewContext,
}) => {
  const page = await openInNewContext('/', {
    viewport: { width: 360, height: 480 },
    hasTouch: true,
    reducedMotion: 'reduce',
  });
  const picture = await cell(page, 'picture').boundingBox();
  const readTime = () => page.evaluate(() => window.redoscope!.time());
  for (const az of ['B', 'C'] as const)
    await page.evaluate((az) => window.redoscope!.intervene({ op: 'crash-zone', az }), az);
  await seek(page, 400_000);
  await expect(page.locator('[data-kind=stopped]').first()).toContainText('stopped');
  expect(await cell(page, 'picture').boundingBox()).toEqual(picture);

  await swipe(slider(page), 15, 0);
  await waitUntilSettled(page);
  const timeUs = await readTime();
  expect(timeUs).toBeLessThan(400_000);
  await expectSwipeToScroll(slider(page));
  expect(await readTime()).toBe(timeUs);
});

test('a plain slider follows a tap and a horizontal swipe, but not a vertical one', async ({
  openInNewContext,
}) => {
  const page = await openInNewContext('/#q=read-only', {
    viewport: { width: 360, height: 480 },
    hasTouch: true,
    reducedMotion: 'reduce',
  });
  const readValue = async (): Promise<number> => {
    await waitUntilSettled(page);
    return Number(await slider(page).inputValue());
  };
  await slider(page).fill('0');
  await slider(page).tap();
  const tapped = await readValue();
  expect(tapped).toBeGreaterThan(0);
  await swipe(slider(page), 10, 0);
  expect(await readValue()).toBeLessThan(tapped);
  await expectSwipeToScroll(slider(page));
});
