import type { Locator, Page } from '@playwright/test';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, waitUntilSettled } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const expectStep = (page: Page, id: string) =>
  expect(page.locator('#headline')).toHaveAttribute('data-caption', `step.${id}`);
const readRun = (page: Page) => page.evaluate(() => window.redoscope!.run());

async function readTime(page: Page): Promise<number> {
  await waitUntilSettled(page);
  return page.evaluate(() => window.redoscope!.time());
}

async function startSteps(page: Page): Promise<Locator> {
  await page.locator('#main-button').press('Enter');
  await expectStep(page, 'in-memory');
  return page.getByRole('slider', { name: 'Simulated time since' });
}

/** Returns a function that puts one finger at each share of the slider's width. */
async function fingersOn(slider: Locator) {
  const session = await slider.page().context().newCDPSession(slider.page());
  const { x, y, width, height } = (await slider.boundingBox())!;
  return (type: 'touchStart' | 'touchMove' | 'touchEnd', ...shares: number[]) =>
    session.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: shares.map((share, id) => ({ id, x: x + share * width, y: y + height / 2 })),
    });
}

test('the Page keys move the track’s handle, but after a click they take steps', async ({
  page,
}) => {
  await openPage(page);
  const track = await startSteps(page);
  await track.click({ position: { x: 2, y: 12 } });
  await page.keyboard.press('PageDown');
  await expectStep(page, 'sent');
  await page.keyboard.press('End');
  const [run, endUs] = [await readRun(page), await readTime(page)];
  await page.keyboard.press('PageDown');
  expect(await readTime(page)).toBeLessThan(endUs);
  for (let k = 0; k < 2; k++) await page.keyboard.press('PageUp');
  expect([await readTime(page), await readRun(page)]).toEqual([endUs, run]);
});

test('Page Down moves through a list, and sends no write', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Other things to try' }).click();
  await page.getByRole('menuitemradio', { name: '3 of 6' }).click();
  await page.getByRole('combobox', { name: 'Write quorum' }).press('PageDown');
  await expect(page.getByText('Quorum 2 of 3')).toBeVisible();
  expect((await readRun(page)).interventions).toEqual([]);
});

test('Escape ends a drag, and the next track does not follow the mouse', async ({ page }) => {
  await openPage(page);
  const track = await startSteps(page);
  await track.hover();
  await page.mouse.down();
  await page.keyboard.press('Escape');
  await expect(track).toBeHidden();
  await page.mouse.up();
  await startSteps(page);
  const startUs = await readTime(page);
  await track.hover({ position: { x: 300, y: 12 } });
  expect(await readTime(page)).toBe(startUs);
});

test('after Escape in a drag, the map’s slider keeps the value of the picture', async ({
  page,
}) => {
  await page.goto('/#q=terabyte');
  const map = page.getByRole('slider', { name: 'Protection group' });
  await map.hover();
  await page.mouse.down();
  await page.keyboard.press('Escape');
  const value = await map.inputValue();
  await map.hover({ position: { x: 100, y: 12 } });
  await page.mouse.up();
  await expect(map).toHaveValue(value);
});

test('a second finger does not take the track’s handle', async ({ openInNewContext }) => {
  const page = await openInNewContext('/', { viewport: PHONE, hasTouch: true, isMobile: true });
  const touch = await fingersOn(await startSteps(page));
  await touch('touchStart', 0.1);
  for (const share of [0.2, 0.4]) await touch('touchMove', share);
  const draggedUs = await readTime(page);
  await touch('touchStart', 0.4, 0.95);
  await touch('touchMove', 0.4, 0.9);
  expect(await readTime(page)).toBe(draggedUs);
  await touch('touchMove', 0.2, 0.9);
  expect(await readTime(page)).toBeLessThan(draggedUs);
  // The fingers are now far enough apart for a pinch, which would open a machine.
  await touch('touchMove', 0.05, 0.95);
  await waitUntilSettled(page);
  await expect(page.getByRole('button', { name: /^Close / })).toHaveCount(0);
  await expect(page.getByRole('slider', { name: 'Simulated time since' })).toBeVisible();
});

for (const [name, findSlider] of Object.entries({
  strip: (page: Page) => page.getByRole('slider', { name: 'Time' }),
  map: (page: Page) => page.getByRole('slider', { name: 'Protection group' }),
  track: startSteps,
}))
  test(`a pinch on the ${name} zooms the page, and the run stays`, async ({ openInNewContext }) => {
    const page = await openInNewContext('/#q=terabyte', {
      viewport: PHONE,
      hasTouch: true,
      isMobile: true,
    });
    await expect(page.locator('[data-handle]')).toBeAttached();
    const touch = await fingersOn(await findSlider(page));
    const startUs = await readTime(page);
    await touch('touchStart', 0.3);
    await touch('touchStart', 0.3, 0.5);
    for (let k = 1; k < 6; k++) await touch('touchMove', 0.3 - k * 0.05, 0.5 + k * 0.08);
    await touch('touchEnd');
    expect(await readTime(page)).toBe(startUs);
    await expect.poll(() => page.evaluate(() => visualViewport!.scale)).toBeGreaterThan(1);
  });
