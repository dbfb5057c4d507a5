import type { Page } from '@playwright/test';
import { findPreset } from '../../src/scenario/presets.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { selectBySearch } from '../workbench-page.ts';

const description = (page: Page) => page.getByRole('region', { name: 'Scenario description' });

async function expectDescribed(page: Page, text: string): Promise<void> {
  await expect(description(page)).toContainText(text);
  const gapToPicture = async (): Promise<number> => {
    const strip = (await description(page).boundingBox())!;
    const picture = (await page.locator('#stage canvas:visible').first().boundingBox())!;
    return picture.y - strip.y - strip.height;
  };
  await expect.poll(gapToPicture).toBeGreaterThan(-1);
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('a scenario from the menu or Search is described above the picture', async ({ page }) => {
  const [lossy, rough] = [findPreset('lossy')!, findPreset('rough-day')!];
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await expect(description(page)).toHaveCount(0);
  await page.getByRole('option', { name: lossy.title }).click();
  await expectDescribed(page, lossy.says);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Hide the description' }).click();
  await expect(description(page)).toHaveCount(0);
  await expect(page.getByRole('main')).toBeFocused();

  await page.getByRole('button', { name: 'Fewer tools' }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await selectBySearch(page, rough.title);
  await expectDescribed(page, rough.says);
});

test('on a short phone, a description leaves the main button on screen', async ({ page }) => {
  const rough = findPreset('rough-day')!;
  await page.setViewportSize({ width: 393, height: 659 });
  await selectBySearch(page, rough.title);
  await expectDescribed(page, rough.says);
  await expect(page.locator('#main-button')).toBeInViewport({ ratio: 1 });
});
