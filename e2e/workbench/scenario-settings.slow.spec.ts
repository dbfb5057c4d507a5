import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage } from '../page-api.ts';

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Scenario settings' });
const applyButton = (page: Page) => dialog(page).getByRole('button', { name: 'Apply and restart' });
const readRun = (page: Page) => evaluateWhenSettled(page, () => window.redoscope!.run());

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

for (const [width, height] of [
  [1440, 900],
  [390, 844],
  [844, 390],
] as const) {
  test(`at ${width} × ${height}, the dialog is accessible and works by keyboard`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.getByRole('button', { name: 'Search' }).focus();
    await page.keyboard.press('e');
    await expect(dialog(page)).toBeVisible();
    const first = dialog(page).getByRole('radio', { name: '4 of 6' });
    await expect(first).toBeChecked();
    await first.focus();
    await page.keyboard.press('ArrowDown');
    await expect(dialog(page).getByRole('radio', { name: '3 of 4' })).toBeChecked();
    for (const summary of await dialog(page).locator('summary').all()) {
      await summary.focus();
      const open = await summary.evaluate((each) => each.closest('details')!.open);
      if (!open) await page.keyboard.press('Enter');
    }
    await expect(applyButton(page)).toBeInViewport();
    await expectAccessible(page);
    await dialog(page).getByLabel('Read replicas').press('Enter');
    await expect(dialog(page)).toBeHidden();
    expect((await readRun(page)).scenario.config.quorumModel).toBe('3/4');
  });
}
