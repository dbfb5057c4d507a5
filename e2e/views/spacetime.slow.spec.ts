import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, seek, waitUntilSettled } from '../page-api.ts';
import { expandSection, waitForViewReady } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await openPage(page);
  await seek(page, 14_000);
  await page.getByRole('tab', { name: 'Space-time' }).click();
  await waitForViewReady(page);
});

const diagram = { name: 'Space-time: messages between instances and storage nodes over time' };

test('the focus moves to the main view when the focused element is removed, even before idle modules load', async ({
  page,
}) => {
  await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
  await page.reload();
  await page.getByRole('tab', { name: 'Space-time' }).click();
  await page.getByRole('group', diagram).focus();
  await page.keyboard.press('4');
  await expect(page.locator('#stage')).toBeFocused();
});

test('the diagram scrolls back by wheel and keyboard, and End returns to the present', async ({
  page,
}) => {
  const picture = page.getByRole('group', diagram);
  const pixels = () =>
    picture.locator('canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  await waitUntilSettled(page);
  const present = await pixels();
  await picture.hover({ position: { x: 4, y: 4 } });
  await page.mouse.wheel(0, -600);
  await expect.poll(pixels).not.toBe(present);
  await page.mouse.move(0, 0);
  await picture.press('PageUp');
  await picture.press('Home');
  await picture.press('End');
  // Scrolling repaints only part of the canvas, and must leave no artifacts.
  await expect.poll(pixels).toBe(present);
  await picture.press('+');
  await expect.poll(pixels).not.toBe(present);
  await expandSection(page, 'More');
  await page.getByRole('button', { name: 'Compress idle time' }).click();
  await expectAccessible(page);
});

test('a frame reached by playing has the same pixels as a freshly drawn one', async ({ page }) => {
  const canvas = page.getByRole('group', diagram).locator('canvas');
  const pixels = () => canvas.evaluate((each: HTMLCanvasElement) => each.toDataURL());
  // The first write has settled by this time, so it is painted from cached bitmaps.
  await seek(page, 2_000);
  await expect(page.getByText(/^durable after/)).toBeVisible();
  await page.evaluate(async () => {
    window.redoscope!.play();
    while (window.redoscope!.time() < 2_100) await new Promise(requestAnimationFrame);
    window.redoscope!.pause();
  });
  await waitUntilSettled(page);
  const played = await pixels();
  await page.getByRole('tab', { name: 'Log' }).click();
  await expect(canvas).toHaveCount(0);
  await page.getByRole('tab', { name: 'Space-time' }).click();
  await expect.poll(pixels).toBe(played);
});

test('the diagram can be shown as a table of messages', async ({ page }) => {
  await page.keyboard.press('Shift+T');
  const table = page.getByRole('region', { name: 'Data table' });
  await expect(table.getByRole('columnheader', { name: 'Status' })).toBeVisible();
  await expect(table.getByRole('row')).not.toHaveCount(1);
  await expect(table.getByRole('cell', { name: 'Acknowledgment' }).first()).toBeVisible();
  await expectAccessible(page);
});
